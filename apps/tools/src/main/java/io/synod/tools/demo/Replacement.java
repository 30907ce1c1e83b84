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

  /**
   * The time from the request to the answer that the new era is active; null if it is not active.
   */
  Long millis() {
    return active() ? TimeUnit.NANOSECONDS.toMillis(answered - asked) : null;
  }

  long worstStallMillis(ClientStatistics statistics) {
    return statistics.worstStallMillis(asked, answered);
  }

  /**
   * The longest stall in an equally long time before, or in the part of it without other events.
   */
  long stallBeforeMillis(ClientStatistics statistics) {
    return statistics.worstStallMillis(Math.max(calmSince, asked - (answered - asked)), asked);
  }

  String meaning() {
    return active()
        ? fresh + " started empty, copied the state and replaced " + old + " under load"
        : fresh + " did not replace " + old + ": " + outcome;
  }
}
