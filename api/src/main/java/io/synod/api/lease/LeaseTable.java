package io.synod.api.lease;

import io.synod.api.MayGrow;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records who holds which resource until when (Lampson, "How to Build a Highly Available System
 * Using Consensus", leases). A state machine keeps the table as part of its state, calls it from
 * {@code apply} with the log time, and writes it into its snapshots; so all replicas agree on every
 * grant. Not thread-safe.
 *
 * <p>All times are log time ({@code StateMachine.Context.timeMillis}).
 * {@code StateMachine.nextDeadlineMillis} must return {@link #nextDeadlineMillis}, so that leases
 * also end when no command arrives. The log time may run 1 % faster than real time. A holder
 * therefore measures its lease on its own clock from <em>before</em> it sent the request, subtracts
 * this 1 % and the possible error of its clock, and then stops using the resource. A holder that
 * was suspended does not notice the end of its lease. So the resource itself should refuse a token
 * that is lower than one it has seen. {@link #raiseTokens} keeps that safe after a restore.
 */
public final class LeaseTable {
  /** The largest number of resources that can be leased at the same time. */
  public static final int MAX = 1_000_000;

  private static final int MAX_NAME_LENGTH = 1024;
  /** The number of ended leases that each new lease removes. */
  private static final int FORGOTTEN_AT_ONCE = 16;
  /** The memory of a lease on a 64-bit JVM without its names; the same number at every replica. */
  private static final int GRANT_BYTES = 320;

  private final TreeMap<String, Grant> grants = new TreeMap<>();
  private final TreeSet<End> ends = new TreeSet<>();
  private long bytes;
  private long lastToken;

  private record End(long at, String resource) implements Comparable<End> {
    @Override
    public int compareTo(End other) {
      int byTime = Long.compare(at, other.at);
      return byTime != 0 ? byTime : resource.compareTo(other.resource);
    }
  }

  /**
   * A lease of one resource.
   *
   * <p>Later releases may add components.
   *
   * @param token higher than that of every earlier grant
   * @param untilMillis log time at which the lease ends
   * @param revoked whether the lease cannot be renewed any more
   */
  @MayGrow
  public record Grant(String holder, long token, long untilMillis, boolean revoked) {}

  /** Creates an empty table. */
  public LeaseTable() {}

  /** The first time after {@code nowMillis} at which a lease ends; empty if there is none. */
  public OptionalLong nextDeadlineMillis(long nowMillis) {
    End next = ends.ceiling(new End(nowMillis + 1, ""));
    return next == null ? OptionalLong.empty() : OptionalLong.of(next.at);
  }

  /**
   * Leases a free resource. If the current holder asks again, it gets the same token and a time
   * that is not shorter, so a request may be repeated.
   *
   * @return the grant; empty while another holder has it, or if it is revoked
   * @throws IllegalArgumentException if a name is empty or too long, the time is not positive,
   *     or too many resources are leased
   */
  public Optional<Grant> acquire(String resource, String holder, long millis, long nowMillis) {
    requireName(resource);
    requireName(holder);
    long until = until(millis, nowMillis);
    Grant live = grants.get(resource);
    if (live != null && live.untilMillis <= nowMillis) {
      live = null;
    }
    if (live != null) {
      return live.holder.equals(holder) ? renew(resource, live.token, millis, nowMillis)
          : Optional.empty();
    }
    forgetEnded(nowMillis, FORGOTTEN_AT_ONCE);
    if (grants.size() >= MAX) {
      throw new IllegalArgumentException(MAX + " resources are leased, which is the maximum");
    }
    Grant grant = new Grant(holder, ++lastToken, until, false);
    put(resource, grant);
    return Optional.of(grant);
  }

  /**
   * Makes all later tokens higher than {@code floor}; existing grants keep theirs. Call it with
   * {@code StateMachine.Context.tokenFloor} before {@link #acquire}. Otherwise tokens repeat after
   * a backup was restored.
   */
  public void raiseTokens(long floor) {
    lastToken = Math.max(lastToken, floor);
  }

  /** Removes at most {@code max} ended leases, the earliest first. */
  public void forgetEnded(long nowMillis, int max) {
    for (int i = 0; i < max && !ends.isEmpty() && ends.first().at <= nowMillis; i++) {
      put(ends.first().resource, null);
    }
  }

  /**
   * Sets the lease of a resource to an earlier result of {@link #held}, to undo a change. Tokens
   * that were given meanwhile are not used again.
   */
  public void restore(String resource, Optional<Grant> earlier) {
    put(resource, earlier.orElse(null));
  }

  /** The approximate memory of all leases; the same number at every replica. */
  public long bytes() {
    return bytes;
  }

  private void put(String resource, Grant grant) {
    Grant before = grant == null ? grants.remove(resource) : grants.put(resource, grant);
    if (before != null) {
      bytes -= bytes(resource, before);
      ends.remove(new End(before.untilMillis, resource));
    }
    if (grant != null) {
      bytes += bytes(resource, grant);
      ends.add(new End(grant.untilMillis, resource));
    }
  }

  private static long bytes(String resource, Grant grant) {
    return GRANT_BYTES + (long) Character.BYTES * (resource.length() + grant.holder.length());
  }

  /**
   * Extends a lease that has not ended.
   *
   * @return the grant; empty if the lease of that token has ended or was revoked
   */
  public Optional<Grant> renew(String resource, long token, long millis, long nowMillis) {
    long until = until(millis, nowMillis);
    Grant live = held(resource, nowMillis).filter(g -> g.token == token && !g.revoked).orElse(null);
    if (live == null) {
      return Optional.empty();
    }
    Grant renewed =
        new Grant(live.holder, token, Math.max(live.untilMillis, until), false);
    put(resource, renewed);
    return Optional.of(renewed);
  }

  /** Releases the lease of that token; false if the lease has already ended. */
  public boolean release(String resource, long token, long nowMillis) {
    boolean holds = held(resource, nowMillis).filter(g -> g.token == token).isPresent();
    if (holds) {
      put(resource, null);
    }
    return holds;
  }

  /**
   * Asks for the resource back: the lease cannot be renewed any more, and ends when the holder
   * releases it or its time is over, whichever comes first.
   *
   * @return log time at which the resource is free at the latest; empty if it is free now
   */
  public OptionalLong revoke(String resource, long nowMillis) {
    Optional<Grant> live = held(resource, nowMillis);
    live.ifPresent(g -> put(
        resource, new Grant(g.holder, g.token, g.untilMillis, true)));
    return live.map(g -> OptionalLong.of(g.untilMillis)).orElse(OptionalLong.empty());
  }

  /** The lease of a resource, if it has not ended. */
  public Optional<Grant> held(String resource, long nowMillis) {
    return Optional.ofNullable(grants.get(resource)).filter(g -> g.untilMillis > nowMillis);
  }

  private static long until(long millis, long nowMillis) {
    if (millis <= 0 || millis > Long.MAX_VALUE - Math.max(0, nowMillis)) {
      throw new IllegalArgumentException("a lease of " + millis + " ms");
    }
    return nowMillis + millis;
  }

  private static void requireName(String name) {
    if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
      throw new IllegalArgumentException(
          "a name has 1 to " + MAX_NAME_LENGTH + " characters, not " + name.length());
    }
  }

  /** A copy of the current state, for a snapshot that another thread writes. */
  public LeaseTable copy() {
    LeaseTable copy = new LeaseTable();
    copy.grants.putAll(grants); // a sorted map is copied in linear time
    copy.ends.addAll(ends);
    copy.bytes = bytes;
    copy.lastToken = lastToken;
    return copy;
  }

  /** All leases by resource, including ended ones that are not removed yet. */
  public Map<String, Grant> grants() {
    return new TreeMap<>(grants);
  }

  /** Writes the whole table; {@link #readFrom} reads it. */
  public void writeTo(DataOutput out) throws IOException {
    out.writeLong(lastToken);
    out.writeInt(grants.size());
    for (Map.Entry<String, Grant> entry : grants.entrySet()) {
      out.writeUTF(entry.getKey());
      out.writeUTF(entry.getValue().holder);
      out.writeLong(entry.getValue().token);
      out.writeLong(entry.getValue().untilMillis);
      out.writeBoolean(entry.getValue().revoked);
    }
  }

  /** Reads what {@link #writeTo} wrote; refuses anything else with an IOException. */
  public static LeaseTable readFrom(DataInput in) throws IOException {
    long lastToken = in.readLong();
    int count = in.readInt();
    if (lastToken < 0 || count < 0 || count > MAX) {
      throw new IOException("invalid table of"
          + " leases: " + count + " of them, last token " + lastToken);
    }
    LeaseTable leases = new LeaseTable();
    leases.lastToken = lastToken;
    for (int i = 0; i < count; i++) {
      leases.put(in.readUTF(),
          new Grant(in.readUTF(), in.readLong(), in.readLong(), in.readBoolean()));
    }
    return leases;
  }
}
