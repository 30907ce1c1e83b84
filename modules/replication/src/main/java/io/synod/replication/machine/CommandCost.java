package io.synod.replication.machine;

import java.time.Duration;

/** The time that the state machine has lately needed for one command. Loop thread only. */
final class CommandCost {
  /** The average is over about this time in the state machine. */
  private static final double MEMORY_NANOS = Duration.ofMillis(100).toNanos();

  private double recentNanos;
  private double recentCommands;

  void add(long commands, long nanos) {
    if (commands > 0) {
      double kept = Math.max(0, 1 - nanos / MEMORY_NANOS);
      recentNanos = kept * recentNanos + nanos;
      recentCommands = kept * recentCommands + commands;
    }
  }

  /** 0 before the first command. */
  double nanos() {
    return recentCommands == 0 ? 0 : recentNanos / recentCommands;
  }
}
