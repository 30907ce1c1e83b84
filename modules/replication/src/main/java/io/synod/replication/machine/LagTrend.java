package io.synod.replication.machine;

import io.synod.api.message.ReplicationMessage.MachineProgress;

/**
 * How the lag of a replica changes. If it stands still, the state machine applies commands just as
 * fast as they are decided, and can catch up only if they come more slowly.
 *
 * @param sample the report with which a later one is compared
 * @param sampleNanos when that report arrived
 * @param needsRest whether the lag has stood still, and has not grown since
 */
record LagTrend(MachineProgress sample, long sampleNanos, boolean needsRest) {
  /** In this time, a difference in speed of one eighth changes the lag notably. */
  private static final long PERIOD_NANOS = 8 * MachineReports.NOTABLE_NANOS;

  static LagTrend startingWith(MachineProgress report, long now) {
    return new LagTrend(report, now, false);
  }

  LagTrend with(MachineProgress report, long now) {
    if (now - sampleNanos < PERIOD_NANOS) {
      return this;
    }
    long growth = report.lagNanos() - sample.lagNanos();
    boolean keepsPace =
        sample.applied().before(report.applied()) && growth < MachineReports.NOTABLE_NANOS;
    return new LagTrend(
        report, now, keepsPace && (needsRest || growth > -MachineReports.NOTABLE_NANOS));
  }
}
