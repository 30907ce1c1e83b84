package io.synod.tools.torture.workload;

import java.util.List;
import java.util.Optional;

/**
 * What a {@link Workload} has found out about the answers that clients got.
 *
 * @param acknowledged how many acknowledged changes were looked for
 * @param lost acknowledged changes that are not there
 * @param duplicated changes that took effect more than once
 * @param linearizable empty if there were too many answers to decide it
 * @param findings what must not have happened
 */
public record CheckResult(
    long acknowledged, long lost, long duplicated, Optional<Boolean> linearizable,
    List<String> findings) {
  public CheckResult {
    findings = List.copyOf(findings);
  }
}
