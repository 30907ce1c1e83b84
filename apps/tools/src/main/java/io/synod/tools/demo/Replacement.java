package io.synod.tools.demo;

import io.synod.api.membership.ChangeOutcome;
import java.util.concurrent.TimeUnit;

/**
 * The replacement of one node by another under load.
 *
 * @param old the member that was removed
 * @param fresh the member that was added, and started empty
 * @param calmSince when the cluster was last complete before; all times are from System.nanoTime
 */
record Replacement(
    String old, String fresh, ChangeOutcome outcome, long calmSince, long asked, long answered) {
  boolean active() {
    return outcome instanceof ChangeOutcome.Active;
  }

  void addTo(DemoReport report) {
    // In an equally long time before, or in the part of it without other events.
    long before =
        report.observed.worstStallMillis(Math.max(calmSince, asked - (answered - asked)), asked);
    Long millis = active() ? TimeUnit.NANOSECONDS.toMillis(answered - asked) : null;
    report.require(active());
    report.checks.put("reconfigurationMillis", "reconfiguration ms", millis).note(meaning())
        .put("stallBeforeMillis", before);
    report.worstStall(report.observed.worstStallMillis(asked, answered),
        "during the replacement; " + before + " in an equally long time before");
  }

  String meaning() {
    return active()
        ? fresh + " started empty, copied the state and replaced " + old + " under load"
        : fresh + " did not replace " + old + ": " + outcome;
  }
}
