package io.synod.testkit.simulator;

import io.synod.replication.ReplicationSettings;
import java.util.List;

/**
 * After the faults, one large command crosses narrow links. It must be applied everywhere in the
 * time that its bytes need ({@code LargeCommandApplied}), and no link may carry it twice
 * ({@code BytesPerDecidedByte}).
 */
final class LargeCommandPhase {
  static final long BYTES_PER_SECOND = 250_000;
  /** Changes of members and elections that the end of the faults has caused are over by then. */
  private static final long SETTLING = 3 * EventSimulator.SECOND;
  /** The command goes to the leader, to the acceptors, and from there to a learner. */
  private static final int HOPS = 3;
  private static final long LOOK = 50 * EventSimulator.MILLI;

  private final RunParts run;
  private final EventSimulator simulator;
  private final SimulatedNetwork network;

  LargeCommandPhase(RunParts run, SimulatedNetwork network) {
    this.run = run;
    this.simulator = run.simulator();
    this.network = network;
  }

  /** Half of the seeds take the largest command, the others an eighth of it. */
  void run() {
    run.network().calm();
    simulator.runUntil(simulator.now() + SETTLING + run.passives().timeLimit());
    SeededRandom random = simulator.stream("large command");
    List<SimulatedNode> members = run.reconfigurer().members();
    long largest = run.variant().settings().get(ReplicationSettings.MAX_COMMAND);
    send(members.get(random.nextInt(members.size())), members,
        Math.toIntExact(random.nextBoolean() ? largest : largest / 8));
  }

  private void send(SimulatedNode through, List<SimulatedNode> members, int size) {
    LocalSubmitter program = run.workload().submitter(through.index());
    long acknowledged = program.acknowledged();
    run.faults().happened(FaultKind.NARROW_LINKS);
    run.network().narrow(BYTES_PER_SECOND);
    network.takeLargestPayload();
    program.submitLarge(size);
    long deadline =
        simulator.now() + SETTLING + HOPS * (size * EventSimulator.SECOND / BYTES_PER_SECOND);
    boolean applied = false;
    while (!applied && simulator.now() < deadline && simulator.violations().isEmpty()) {
      simulator.runUntil(simulator.now() + LOOK);
      applied = program.acknowledged() > acknowledged && members.stream()
          .allMatch(node -> node.up() && node.replica().count() == through.replica().count());
    }
    judge("a command of " + size + " bytes was submitted at " + through.id() + ", and each link"
        + " carries " + BYTES_PER_SECOND + " bytes a second", size, applied);
    run.network().narrow(0);
  }

  private void judge(String what, int size, boolean applied) {
    long carried = network.takeLargestPayload();
    if (!simulator.violations().isEmpty()) {
      return;
    }
    if (carried > size + size / 2) {
      run.reporter().violated(
          "BytesPerDecidedByte", what, "one link was given " + carried + " bytes");
    } else if (!applied) {
      run.reporter().violated("LargeCommandApplied", what,
          "it was not answered, or not applied by all members, in time");
    }
  }
}
