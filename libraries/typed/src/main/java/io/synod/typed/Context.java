package io.synod.typed;

import io.synod.api.membership.MemberGoal;
import io.synod.api.replication.CommandRejectedException;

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

  /**
   * Sets the goal for the members, atomically with this command; a rejected command sets none. Call
   * it on the thread of the command, before you change the state. It has no effect in a query.
   *
   * @throws CommandRejectedException if the goal is invalid, if the cluster is below level 5, in a
   *     group of hosts, or in a part of a transaction
   */
  public void wantMembers(MemberGoal goal) throws CommandRejectedException {
    RunningCommand.want(goal);
  }

  @Override
  public String toString() {
    return "Context[number=" + number() + ", timeMillis=" + timeMillis() + ", version=" + version()
        + "]";
  }
}
