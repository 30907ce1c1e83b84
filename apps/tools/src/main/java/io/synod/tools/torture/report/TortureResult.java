package io.synod.tools.torture.report;

import io.synod.tools.torture.workload.CheckResult;
import java.util.Optional;

/**
 * The result of a run.
 *
 * @param name what was tested
 * @param faults the names of the faults that were injected
 * @param check empty if the cluster did not start
 */
public record TortureResult(
    String name, String faults, Timeline timeline, Optional<CheckResult> check) {
  public boolean good() {
    return timeline.findings().isEmpty();
  }

  /** Whether changes were checked, and nothing but slowness was found. */
  public boolean goodButForSpeed() {
    return acknowledged() > 0 && !timeline.hasSeriousFinding();
  }

  /** The longest time between two answers, in milliseconds. */
  public long longestGapMillis() {
    return Math.round(timeline.seconds().stream().mapToDouble(second -> second.load().longestGap())
        .max().orElse(0));
  }

  /** How long the service needed after the end of a fault at most, in seconds. */
  public double longestRecovery() {
    return timeline.faults().stream().mapToDouble(fault -> fault.healthy() - fault.end())
        .max().orElse(0);
  }

  /** The answers that clients got. */
  public long operations() {
    return timeline.seconds().stream().mapToLong(second -> second.load().done()).sum();
  }

  public long acknowledged() {
    return check.map(CheckResult::acknowledged).orElse(0L);
  }

  public long lost() {
    return check.map(CheckResult::lost).orElse(0L);
  }

  public long duplicated() {
    return check.map(CheckResult::duplicated).orElse(0L);
  }

  /** Empty if it is not known. */
  public Optional<Boolean> linearizable() {
    return check.flatMap(CheckResult::linearizable);
  }
}
