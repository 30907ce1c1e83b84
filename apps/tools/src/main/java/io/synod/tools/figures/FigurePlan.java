package io.synod.tools.figures;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The options of the measurements.
 *
 * @param seconds of load for each point
 * @param rates broadcasts per second and process for figure 25, increasing
 * @param messages numbers of messages to retrieve for figure 27, increasing
 */
record FigurePlan(
    List<Integer> processes, double seconds, List<Integer> rates, List<Integer> messages) {
  /** The size of a message, as in the paper. */
  static final int PAYLOAD = 1 << 10;
  /**
   * The number of measurements per point, because a pause of the machine can disturb one of them.
   */
  static final int STRETCHES = 3;

  FigurePlan {
    processes = processes.stream().sorted().distinct().toList();
    rates = rates.stream().sorted().distinct().toList();
    messages = messages.stream().sorted().distinct().toList();
  }

  /** The length of one measurement. Several of them give one point, their median. */
  long stretchMillis() {
    return Math.max(1, Math.round(seconds * TimeUnit.SECONDS.toMillis(1) / STRETCHES));
  }

  /** How long the load runs before the measurement. */
  long warmUpMillis() {
    return Math.round(seconds * TimeUnit.SECONDS.toMillis(1) / 2);
  }
}
