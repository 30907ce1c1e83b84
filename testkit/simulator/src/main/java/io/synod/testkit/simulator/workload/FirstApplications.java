package io.synod.testkit.simulator.workload;

import io.synod.api.model.InstanceId;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** When each command has first taken effect at a replica, and as which one of the log. */
public final class FirstApplications implements Observer {
  private final EventSimulator simulator;
  private final Map<Command, First> firsts = new HashMap<>();
  private long count;

  /** The {@code count}-th command was first applied at that time. */
  record First(long count, long atNanos) {}

  public FirstApplications(EventSimulator simulator) {
    this.simulator = simulator;
  }

  @Override
  public void applied(NodeRun run, InstanceId instance, Command command, Step step) {
    if (step.count() > count) {
      count = step.count();
      firsts.put(command, new First(count, simulator.now()));
    }
  }

  /** Empty if no replica has applied the command. */
  Optional<First> of(Command command) {
    return Optional.ofNullable(firsts.get(command));
  }
}
