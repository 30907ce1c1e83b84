package io.synod.testkit.simulator.workload;

import io.synod.api.log.AppliedCommand;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.InstanceId;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.node.Endpoint;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the log at changing replicas, loses answers, and goes back to stored positions. It must
 * see the counts that the commands emit one after the other, or be told that the log is gone.
 */
public final class LogConsumer implements Observer {
  private static final String CLUSTER = "simulated";
  private static final String PROPERTY = "LogFollowed";
  private static final long PACE = 20 * EventSimulator.MILLI;
  private static final long UNKNOWN = -1;

  /** A position as it is stored, and the count of the last command before it. */
  private record Progress(String position, long count) {}

  private final EventSimulator simulator;
  private final List<? extends Endpoint> nodes;
  private final ViolationReporter reporter;
  private final SeededRandom random;
  private final Map<Long, Command> applied = new HashMap<>();
  private Progress progress = new Progress(Position.START.toString(), 0);
  private Progress stored = progress;
  private boolean stopped;

  public LogConsumer(
      EventSimulator simulator, List<? extends Endpoint> nodes, ViolationReporter reporter) {
    this.simulator = simulator;
    this.nodes = nodes;
    this.reporter = reporter;
    this.random = simulator.stream("consumer");
    simulator.after(PACE, this::ask);
  }

  @Override
  public void applied(NodeRun run, InstanceId instance, Command command, Step step) {
    applied.put(step.count(), command);
  }

  /** Asks no more, so that the group can rest. */
  public void stop() {
    stopped = true;
  }

  private void ask() {
    if (stopped) {
      return;
    }
    simulator.after(random.exponential(PACE), this::ask);
    stored = random.nextInt(50) == 0 ? progress : stored;
    progress = random.nextInt(50) == 0 ? stored : progress;
    Progress from = progress;
    Position own = Position.parse(from.position());
    boolean foreign = !own.cluster().isEmpty() && random.nextInt(10) == 0;
    Position after =
        foreign ? new Position(CLUSTER, own.instance(), own.index(), own.digest() + 1) : own;
    int maxBytes = 1 << random.nextInt(15);
    Endpoint node = nodes.get(random.nextInt(nodes.size()));
    node.event(() -> node.machine().readLog(CLUSTER, after, maxBytes, outcome -> {
      if (outcome instanceof LogOutcome.Commands && foreign
          || outcome instanceof LogOutcome.Refused && !foreign) {
        violated(node, after, (foreign ? "a wrong" : "the right") + " digest got "
            + outcome.getClass().getSimpleName());
      } else if (outcome instanceof LogOutcome.Commands page) {
        advance(from, new Progress(page.next().toString(), check(node, from, page)));
      } else if (outcome instanceof LogOutcome.Truncated gone) {
        advance(from, new Progress(gone.first().toString(), UNKNOWN));
      }
    }));
  }

  private void advance(Progress from, Progress to) {
    progress = progress.equals(from) ? to : progress;
  }

  private long check(Endpoint node, Progress from, LogOutcome.Commands page) {
    long count = from.count();
    for (AppliedCommand entry : page.commands()) {
      List<byte[]> events = entry.events();
      long next = events.isEmpty() ? UNKNOWN : ByteBuffer.wrap(events.get(0)).getLong();
      if (next == UNKNOWN || count != UNKNOWN && next != count + 1
          || !CheckedStateMachine.identity(ByteBuffer.wrap(entry.command()))
              .equals(applied.get(next))) {
        violated(node, entry.position(), "it is not the command after number " + count);
      }
      count = next;
      reporter.used("consumer");
    }
    return count;
  }

  private void violated(Endpoint node, Position at, String what) {
    reporter.violated(PROPERTY, "a consumer read the log of " + node.id() + " at " + at, what);
  }
}
