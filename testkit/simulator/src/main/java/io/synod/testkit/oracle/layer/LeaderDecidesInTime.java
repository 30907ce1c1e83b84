package io.synod.testkit.oracle.layer;

import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;

/**
 * Liveness of "Deconstructing Paxos": if a leader is stable, links are healthy and there is
 * something to decide, the first decision is made within T_el + 9Δ. T_el is the election time-out;
 * Δ is the longest time that a message and its force have taken. Links count as healthy from the
 * moment by which all lost messages have been sent again. The simulation calls the methods.
 */
public final class LeaderDecidesInTime extends Oracle {
  private static final int DELAYS = 9;

  private final long electionNanos;
  private final long healthyFrom;
  private NodeId leader;
  private long since;
  private long decidedBefore;

  /**
   * Reports to {@code reporter}.
   *
   * @param electionNanos T_el
   * @param healthyFrom the time by which all earlier lost messages have been sent again
   */
  public LeaderDecidesInTime(ViolationReporter reporter, long electionNanos, long healthyFrom) {
    super(reporter);
    this.electionNanos = electionNanos;
    this.healthyFrom = healthyFrom;
  }

  /** All nodes trust {@code stable} from now on; no node has decided beyond {@code decided}. */
  public void leads(NodeId stable, long nowNanos, long decided) {
    leader = stable;
    since = Math.max(nowNanos, healthyFrom);
    decidedBefore = decided;
  }

  /** All nodes trust one leader, but a pending change of members needs more round trips. */
  public void changes() {
    exempted(Exemption.DECISION_TIME_IN_CHANGE);
  }

  /** All nodes trust one leader, but it may not suspend an initial member yet. */
  public void awaitsFounders() {
    exempted(Exemption.FOUNDER_AWAITED);
  }

  /** There is no such leader any more, or it has decided something. */
  public void ends() {
    leader = null;
  }

  /**
   * The leader has decided up to {@code decided}, and so far nothing has taken longer than
   * {@code delta}.
   */
  public void judge(long nowNanos, long decided, long delta) {
    if (leader == null || decided > decidedBefore) {
      return;
    }
    long bound = electionNanos + DELAYS * delta;
    if (nowNanos - since > bound) {
      violated(
          "all trust " + leader + " on healthy links since " + since / 1_000_000
              + " ms; with delays up to " + delta / 1_000 + " us, T_el + 9 delays are "
              + bound / 1_000_000 + " ms",
          leader + " has decided nothing beyond instance " + decided);
      ends();
    }
  }
}
