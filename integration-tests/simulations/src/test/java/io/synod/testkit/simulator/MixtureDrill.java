package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.Outcome;
import io.synod.election.fixed.FixedPlugin;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.reconfig.master.MasterSettings;
import io.synod.reconfig.rules.Suspension;
import io.synod.runtime.config.NodeConfig;
import io.synod.testkit.oracle.ballot.OldCopyRejected;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A simulated cluster, with the steps that an operator takes. Each step lets virtual time pass. */
final class MixtureDrill implements RunScript {
  private static final long STEP = 100 * EventSimulator.MILLI;
  private static final long PATIENCE = 40 * EventSimulator.SECOND;

  private final Consumer<MixtureDrill> steps;
  private final boolean stable;
  private EventSimulator simulator;
  private List<SimulatedNode> nodes;
  private SimulatedPassiveAcceptors passives;
  private Workload workload;
  private List<NodeId> failed = List.of();

  private MixtureDrill(boolean stable, Consumer<MixtureDrill> steps) {
    this.stable = stable;
    this.steps = steps;
  }

  /** Starts the nodes of that file and takes the steps, while all oracles watch. */
  static void run(NodeConfig file, String scheme, long seed, Consumer<MixtureDrill> steps) {
    Plugins.Quorum quorum = file.module(Slot.QUORUM, Plugins.Quorum.class);
    Variant variant = new Variant("mixture", scheme,
        file.module(Slot.REGISTER, Plugins.Register.class),
        file.module(Slot.CONSENSUS, Plugins.Consensus.class),
        file.module(Slot.ELECTION, Plugins.Election.class),
        file.module(Slot.BROADCAST, Plugins.Broadcast.class), quorum,
        file.module(Slot.RECONFIG, Plugins.Reconfig.class), file::quorum,
        Quorums.settings(quorum, file.initialConfiguration().quorum())
            .with(FixedPlugin.LEADER, "n1").with(MasterSettings.SERVERS, "m1:1"));
    SimulationReport report = Simulation.of(variant).seed(seed).seconds(1).load(1, 200)
        .firstMembers(file.initialConfiguration().members().stream().map(Seat::of).toList())
        .candidates(Mixture.MOST_PROCESSES).faults(EnumSet.noneOf(FaultKind.class))
        .script(new MixtureDrill(variant.register().stable(), steps), false).run();
    assertThat(report.firstViolation()).isEmpty();
  }

  @Override
  public void stores(OldCopyRejected copies, SimulatedPassiveAcceptors all) {
    passives = all;
  }

  @Override
  public void clients(Workload clients) {
    workload = clients;
  }

  @Override
  public void begin(EventSimulator running, List<SimulatedNode> all) {
    simulator = running;
    nodes = all;
    awaitHealth();
    steps.accept(this);
  }

  /** The status of a running replica that knows the latest era. */
  MembershipStatus status() {
    return replicas().map(node -> node.process().membershipStatus())
        .max(Comparator.comparing(MembershipStatus::active)).orElseThrow();
  }

  private Stream<SimulatedNode> replicas() {
    return nodes.stream().filter(node -> node.up() && !failed.contains(node.id())
        && node.eras().configurations().get(node.eras().active()).mayLead(node.id()));
  }

  /** Asks for a change, unless the cluster is so already. Returns the reason of a refusal. */
  Optional<String> change(UnaryOperator<Configuration> change) {
    Optional<String> refusal = request(change);
    if (refusal.isEmpty()) {
      awaitHealth();
    }
    return refusal;
  }

  /** The same, but does not wait until all members take part. */
  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  Optional<String> request(UnaryOperator<Configuration> change) {
    List<ChangeOutcome> outcome = new ArrayList<>();
    SimulatedNode asked = replicas().findFirst().orElseThrow();
    Era before = status().latestDecided();
    asked.event(() -> asked.process().membership().change(Optional.empty(), "the step", change,
        new ReconfigurationClient.Listener() {
          @Override
          public void doing(String what) {}

          @Override
          public void done(ChangeOutcome result) {
            outcome.add(result);
          }
        }));
    await("the change ends", () -> !outcome.isEmpty());
    if (outcome.get(0) instanceof ChangeOutcome.Refused refused) {
      assertThat(status().latestDecided()).isEqualTo(before);
      return Optional.of(refused.reason()).filter(why -> !why.contains("would change nothing"));
    }
    assertThat(outcome.get(0)).isInstanceOf(ChangeOutcome.Active.class);
    return Optional.empty();
  }

  /** So many members fail for good; the service must go on, and not by filling an auxiliary. */
  void fail(int count, Random random) {
    Configuration active = status().configuration();
    List<NodeId> victims = new ArrayList<>(active.ids());
    victims.removeIf(id -> !active.acceptors().contains(id) && !active.mayLead(id));
    Collections.shuffle(victims, random);
    stop(victims.subList(0, count));
    awaitService();
    await("the main acceptors decide alone", () -> replicas().anyMatch(node -> {
      Configuration now = status().configuration();
      Set<NodeId> mains = new TreeSet<>(now.acceptors());
      mains.removeIf(id -> failed.contains(id) || now.isAuxiliary(id));
      return node.layers().quorums().apply(now).isWriteQuorum(mains);
    }));
    awaitService();
  }

  /** These members fail; no time passes. */
  void stop(List<NodeId> members) {
    status().configuration().passive()
        .forEach(disk -> passives.away(disk.id(), members.contains(disk.id())));
    failed = members;
    // Without a disk, a crash would take the votes that the end of the run needs.
    nodes.stream().filter(node -> failed.contains(node.id()))
        .forEach(stable ? SimulatedNode::crash : node -> node.pause(Long.MAX_VALUE / 2));
  }

  /** The failed members return, and must get their votes back. */
  void repair() {
    passives.heal();
    nodes.stream().filter(node -> failed.contains(node.id()))
        .forEach(stable ? SimulatedNode::start : SimulatedNode::heal);
    failed = List.of();
    awaitHealth();
  }

  private void awaitHealth() {
    awaitService();
    await("all members take part", () -> replicas().map(node -> node.process().membershipStatus())
        .allMatch(status -> status.tolerance().orElseThrow().silent().isEmpty()
            && status.pending().isEmpty() && Suspension.in(status.configuration()).isEmpty()));
  }

  void awaitService() {
    AtomicInteger applied = new AtomicInteger();
    await("commands are applied", () -> {
      replicas().forEach(node -> workload.submitter(node.index()).submitAny(
          outcome -> applied.addAndGet(outcome instanceof Outcome.Applied ? 1 : 0)));
      return applied.get() >= Mixture.MOST_PROCESSES;
    });
  }

  private void await(String what, BooleanSupplier done) {
    long end = simulator.now() + PATIENCE;
    while (!done.getAsBoolean()) {
      simulator.runUntil(simulator.now() + STEP);
      assertThat(simulator.violations()).isEmpty();
      assertThat(simulator.now()).withFailMessage(() -> "without " + failed + ", not in time: "
          + what + "; " + status().change() + "; "
          + replicas().map(node -> node.id() + ": " + node.process().problem()).toList())
          .isLessThan(end);
    }
  }
}
