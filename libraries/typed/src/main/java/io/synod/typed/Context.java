package io.synod.typed;

/**
 * What a command or query may know besides the state. For a command it is equal at all replicas.
 * A {@link Positioned} command also gets its position in the log. The answer of a query that reads
 * its context is never cached.
 *
 * @param number 1 for the first command that took effect, and one more for each later one. Use it
 *     for ids and fencing tokens, or as the seed of random numbers. For a query it is the number of
 *     the last command. After a restore it jumps above the numbers of the earlier cluster, to about
 *     2^51
 * @param timeMillis the log time in milliseconds since 1970; it never goes back
 * @param version the active version of the application, see {@link Since}
 */
public record Context(long number, long timeMillis, int version) {
  @Override
  public long number() {
    ContextUse.note();
    return number;
  }

  @Override
  public long timeMillis() {
    ContextUse.note();
    return timeMillis;
  }

  @Override
  public int version() {
    ContextUse.note();
    return version;
  }

  @Override
  public String toString() {
    return "Context[number=" + number() + ", timeMillis=" + timeMillis() + ", version=" + version()
        + "]";
  }
}
