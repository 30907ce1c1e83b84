package io.synod.testkit.oracle.layer;

import io.synod.api.message.Message;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Periods;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.Map;
import java.util.TreeMap;

/**
 * Messages do not cause each other endlessly. If there are no faults and no pending requests, and
 * no repeated command is left to be decided, nodes send only heartbeats and reports at the pace of
 * their timers.
 */
public final class QuietWhenIdle extends Oracle {
  /** For the last two seconds of a run; the timers together cause less than a hundred messages. */
  static final int MAX = 400;

  private final Map<NodeId, Map<NodeId, Integer>> sent = new TreeMap<>();
  private final long max;
  private boolean idle;

  /** Reports to {@code reporter}. Timers that run more often than by default may send more. */
  public QuietWhenIdle(ViolationReporter reporter, Periods periods) {
    super(reporter);
    this.max = Math.max(MAX, MAX * Durations.HEARTBEAT / periods.pause());
  }

  @Override
  public void idle() {
    idle = true;
  }

  @Override
  public void delivered(NodeRun run, InstanceId instance, Value value) {
    sent.clear();
  }

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    if (!idle || from.node().equals(to)) {
      return;
    }
    int now = sent.computeIfAbsent(from.node(), node -> new TreeMap<>())
        .merge(to, 1, Integer::sum);
    if (now == max + 1) {
      violated(
          "there are no faults and no pending requests",
          from + " has sent " + now + " messages to " + to + " since, the last one " + message);
    }
  }
}
