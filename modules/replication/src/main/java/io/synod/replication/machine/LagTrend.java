package io.synod.replication.machine;

/**
 * How the lag of another replica changes. If it stands still, that state machine applies commands
 * just as fast as they are decided, and can catch up only if they come more slowly. The lag of a
 * state machine that is slower, or hangs, grows.
 */
sealed interface LagTrend {
  /** The lag varies by this much with the backlog of the leader. */
  long NOISE_NANOS = MachineReports.LAG_NANOS / 2;
  /** In this time, a difference in speed of one eighth changes the lag by more than the noise. */
  long PERIOD_NANOS = 8 * NOISE_NANOS;

  /** The trend after a report of that lag, which has arrived at {@code now}. */
  LagTrend with(long lagNanos, long now);

  /** The lag is compared with this one when the period is over. */
  record Watched(long firstLagNanos, long sinceNanos) implements LagTrend {
    @Override
    public LagTrend with(long lagNanos, long now) {
      if (now - sinceNanos < PERIOD_NANOS) {
        return this;
      }
      return Math.abs(lagNanos - firstLagNanos) < NOISE_NANOS
          ? new NeedsRest(lagNanos) : new Watched(lagNanos, now);
    }
  }

  /** The lag has stood still, and has not grown since. */
  record NeedsRest(long leastLagNanos) implements LagTrend {
    @Override
    public LagTrend with(long lagNanos, long now) {
      return lagNanos - leastLagNanos < 2 * NOISE_NANOS
          ? new NeedsRest(Math.min(leastLagNanos, lagNanos)) : new Watched(lagNanos, now);
    }
  }
}
