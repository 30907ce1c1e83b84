package io.synod.tools.bench.move;

import io.synod.tools.load.ClosedLoop;
import io.synod.tools.report.Numbers;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One change of members under load, in three measurements: before the change, during it, and after
 * it.
 *
 * @param activeNanos from the request until the change was known to be active
 */
record ReconfigurationResult(
    String from, String to, ClosedLoop.Stretch before, ClosedLoop.Stretch during,
    ClosedLoop.Stretch after, long activeNanos) {
  private static final double NANOS_PER_MILLI = 1e6;

  double gapRatio() {
    return (double) during.longestGapNanos() / before.longestGapNanos();
  }

  /** By how many percent the throughput is lower during the change; negative if it is higher. */
  double dipPercent() {
    return (1 - during.throughput() / before.throughput()) * 100;
  }

  double activeMillis() {
    return activeNanos / NANOS_PER_MILLI;
  }

  static double gapMillis(ClosedLoop.Stretch stretch) {
    return stretch.longestGapNanos() / NANOS_PER_MILLI;
  }

  long failed() {
    return before.failed() + during.failed() + after.failed();
  }

  Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("from", from);
    fields.put("to", to);
    fields.put("gapBeforeMillis", Numbers.hundredths(gapMillis(before)));
    fields.put("gapDuringMillis", Numbers.hundredths(gapMillis(during)));
    fields.put("gapAfterMillis", Numbers.hundredths(gapMillis(after)));
    fields.put("gapRatio", Numbers.hundredths(gapRatio()));
    fields.put("throughputBefore", Math.round(before.throughput()));
    fields.put("throughputDuring", Math.round(during.throughput()));
    fields.put("throughputAfter", Math.round(after.throughput()));
    fields.put("dipPercent", Numbers.hundredths(dipPercent()));
    fields.put("activeMillis", Numbers.hundredths(activeMillis()));
    fields.put("failed", failed());
    return fields;
  }
}
