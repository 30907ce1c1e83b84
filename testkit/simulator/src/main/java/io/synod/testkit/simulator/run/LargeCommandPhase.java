package io.synod.testkit.simulator.run;

import io.synod.abd.AbdSettings;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.plugin.Settings;
import io.synod.peers.liveness.LinkWatch;
import io.synod.register.proposer.RegisterSettings;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.fault.LinkFaults;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.network.SimulatedNetwork;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.passive.SimulatedObjects;
import io.synod.testkit.simulator.workload.LocalSubmitter;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * After the faults, one large command crosses narrow links. It must be applied everywhere in the
 * time that its bytes need ({@code LargeCommandApplied}), and no link may carry it twice
 * ({@code BytesPerDecidedByte}).
 */
final class LargeCommandPhase {
  private static final long BYTES_PER_SECOND = LinkFaults.WIDEST;
  /** Changes of members and elections that the end of the faults has caused are over by then. */
  private static final long SETTLING = 3 * EventSimulator.SECOND;
  /** The command goes to the leader, to the acceptors, and from there to a learner. */
  private static final int HOPS = 3;
  private static final long LOOK = 50 * EventSimulator.MILLI;

  private final EventSimulator simulator;
  private final SimulatedNetwork network;
  private final NetworkFaults links;
  private final FaultScheduler faults;
  private final ViolationReporter reporter;
  private final SeededRandom random;

  LargeCommandPhase(EventSimulator simulator, SimulatedNetwork network, NetworkFaults links,
      FaultScheduler faults, ViolationReporter reporter) {
    this.simulator = simulator;
    this.network = network;
    this.links = links;
    this.faults = faults;
    this.reporter = reporter;
    this.random = simulator.stream("large command");
  }

  /** Submits a command at any member. As in a real cluster, a witness lowers the limit. */
  void submit(RunParts run) {
    settle(run.passives().timeLimit());
    List<SimulatedNode> members = run.reconfigurer().members();
    SimulatedNode through = members.get(random.nextInt(members.size()));
    // In a chain, the hop to the acceptors is one for each of them except the leader.
    int hops = HOPS + (RegisterSettings.usesChain(run.variant().settings())
        ? Math.max(0, members.size() - 2) : 0);
    int size = VariantTraits.of(run.variant()).hasWitnesses() ? SimulatedObjects.LARGEST_COMMAND
        : drawSize(largestCommand(run.variant().settings(), hops));
    LocalSubmitter program = run.workload().submitter(through.index());
    long acknowledged = program.acknowledged();
    long applied = through.replica().count();
    // Three hops of the largest command take longer than a caller waits.
    KnownConfigurations eras = through.process().eras();
    boolean hasThreeHops = hops > HOPS || !through.votes()
        || !eras.configurations().get(eras.active()).acceptors().contains(through.id());
    long timeout =
        simulator.now() + run.variant().settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
    program.submitLarge(size);
    await(through, size, hops, () -> (program.acknowledged() > acknowledged
        || hasThreeHops && simulator.now() > timeout)
        && members.stream().allMatch(node -> node.up() && node.replica().count() > applied));
  }

  /** A command that is under way for longer than its session lasts must be sent again. */
  private static long largestCommand(Settings settings, int hops) {
    long millis = settings.get(ReplicationSettings.SESSION_TIMEOUT).toMillis() / (2L * hops);
    return Math.min(
        settings.get(ReplicationSettings.MAX_COMMAND), millis * BYTES_PER_SECOND / 1_000);
  }

  /** Writes an atomic register that no client uses. */
  @SuppressWarnings("deprecation") // registers() is deprecated only for users
  void write(Variant variant, SimulatedNode through) {
    settle(0);
    int size = drawSize(variant.settings().get(AbdSettings.MAX_VALUE));
    AtomicBoolean written = new AtomicBoolean();
    through.event(() -> through.process().registers()
        .write("large", new byte[size], () -> written.set(true)));
    await(through, size, HOPS, written::get);
  }

  private void settle(long more) {
    links.calm();
    simulator.runUntil(simulator.now() + SETTLING + more);
    faults.happened(FaultKind.NARROW_LINKS);
    links.narrow(BYTES_PER_SECOND);
    network.takeLargestPayload();
  }

  /** Half of the seeds take the largest size, the others an eighth of it if that is still large. */
  private int drawSize(long largest) {
    return Math.toIntExact(random.nextBoolean() ? largest
        : Math.max(largest / 8, Math.min(largest, LinkWatch.LARGE_BYTES)));
  }

  private void await(SimulatedNode through, int size, int hops, BooleanSupplier isApplied) {
    long deadline =
        simulator.now() + SETTLING + hops * (size * EventSimulator.SECOND / BYTES_PER_SECOND);
    boolean applied = false;
    while (!applied && simulator.now() < deadline && simulator.violations().isEmpty()) {
      simulator.runUntil(simulator.now() + LOOK);
      applied = isApplied.getAsBoolean();
    }
    judge("a command of " + size + " bytes was submitted at " + through.id() + ", and each link"
        + " carries " + BYTES_PER_SECOND + " bytes a second", size, applied);
    links.narrow(0);
  }

  private void judge(String what, int size, boolean applied) {
    long carried = network.takeLargestPayload();
    if (!simulator.violations().isEmpty()) {
      return;
    }
    if (carried > size + size / 2 + LinkWatch.LARGE_BYTES) {
      reporter.violated("BytesPerDecidedByte", what, "one link was given " + carried + " bytes");
    } else if (!applied) {
      reporter.violated("LargeCommandApplied", what,
          "it was not answered, or not applied by all members, in time");
    }
  }
}
