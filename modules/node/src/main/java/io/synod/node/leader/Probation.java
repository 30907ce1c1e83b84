package io.synod.node.leader;

/** For how long a member must wait before it is asked to lead. Failed tries double it. */
public final class Probation {
  private static final int MAX_DOUBLINGS = 6;

  private final long firstNanos;
  private int doublings;

  public Probation(long firstNanos) {
    this.firstNanos = firstNanos;
  }

  /** After this time the member is worth waiting for. */
  long steadyNanos() {
    return firstNanos / 2;
  }

  public long nanos() {
    return firstNanos << doublings;
  }

  /** It has lost the leadership to a worse member after that time, or has not taken it at all. */
  public void lost(long ledNanos) {
    boolean early = ledNanos < firstNanos << MAX_DOUBLINGS;
    doublings = early ? Math.min(MAX_DOUBLINGS, doublings + 1) : 0;
  }
}
