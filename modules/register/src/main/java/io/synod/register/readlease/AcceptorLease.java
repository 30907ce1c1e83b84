package io.synod.register.readlease;

import io.synod.api.effect.Clock;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;

/**
 * The read lease that one acceptor has granted: to which proposer, and until when on its own clock.
 * It is kept in memory only. After a restart the acceptor assumes that it has just granted the
 * longest lease to the only proposer that can hold one.
 */
public final class AcceptorLease {
  private final Clock clock;
  private final long maxNanos;
  private NodeId holder;
  private long until;

  /** Creates it without a lease. */
  public AcceptorLease(NodeContext context) {
    this.clock = context.clock();
    this.maxNanos = context.settings().nanos(LeaseSettings.DURATION);
  }

  /**
   * Whether a 1a or 1c of {@code proposer} must wait now. That lasts for the configured duration at
   * most.
   */
  public boolean keepsOut(NodeId proposer) {
    return holder != null && !holder.equals(proposer) && clock.nanos() - until < 0;
  }

  /**
   * Grants the lease to {@code proposer} for {@code nanos}: others must wait. Returns false without
   * an effect if another proposer holds the lease, or if the time is longer than the one that a
   * restarted acceptor waits.
   */
  public boolean grant(NodeId proposer, long nanos) {
    if (nanos <= 0 || nanos > maxNanos || keepsOut(proposer)) {
      return false;
    }
    keep(proposer, nanos);
    return true;
  }

  /**
   * Before a restart the acceptor may have granted a lease to {@code proposer} until the last
   * moment.
   */
  public void mayHaveGranted(NodeId proposer) {
    keep(proposer, maxNanos);
  }

  private void keep(NodeId proposer, long nanos) {
    long then = clock.nanos() + nanos;
    until = proposer.equals(holder) ? Math.max(until, then) : then;
    holder = proposer;
  }
}
