package io.synod.admin;

import io.synod.api.host.GroupId;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeObserver;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * What the dashboard shows of the measurements of a node: the latency since it last looked, and the
 * last warnings. Thread-safe.
 */
final class RecentMeasurements implements NodeObserver {
  private static final int WARNINGS = 50;

  private final Deque<Warning> warnings = new ArrayDeque<>();
  private CommandTimes total = CommandTimes.ZERO;
  private long commands;
  private long warned;
  private long leaderChanges;

  /** A warning in the log of the node; {@code at} is the wall clock in milliseconds. */
  record Warning(long number, long at, String text) {}

  @Override
  public synchronized void command(CommandTimes times) {
    commands++;
    total = total.plus(times);
  }

  /**
   * The parts of the average latency since the last call, in microseconds; empty if no command was
   * measured.
   */
  synchronized Map<String, Long> takeLatency() {
    Map<String, Long> micros = new LinkedHashMap<>();
    if (commands > 0) {
      total.parts().forEach(
          (part, sum) -> micros.put(part, TimeUnit.NANOSECONDS.toMicros(sum / commands)));
    }
    total = CommandTimes.ZERO;
    commands = 0;
    return micros;
  }

  @Override
  public synchronized void warned(String line) {
    warned++;
    warnings.add(new Warning(warned, System.currentTimeMillis(), line));
    if (warnings.size() > WARNINGS) {
      warnings.remove();
    }
  }

  @Override
  public synchronized void leaderChanged(NodeId leader, LeaderChange reason) {
    leaderChanges += reason == LeaderChange.FIRST ? 0 : 1;
  }

  synchronized long leaderChanges() {
    return leaderChanges;
  }

  /** For a replica in a host, whose warnings must name its group. */
  NodeObserver of(GroupId group) {
    return new NodeObserver() {
      @Override
      public void command(CommandTimes times) {
        RecentMeasurements.this.command(times);
      }

      @Override
      public void leaderChanged(NodeId leader, LeaderChange reason) {
        RecentMeasurements.this.leaderChanged(leader, reason);
      }

      @Override
      public void warned(String line) {
        RecentMeasurements.this.warned(group.name() + ": " + line);
      }
    };
  }

  /** The last warnings, oldest first. */
  synchronized List<Warning> warnings() {
    return List.copyOf(warnings);
  }
}
