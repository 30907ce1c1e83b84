package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.fault.FaultGroups;
import io.synod.testkit.simulator.host.HostOptions;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every kind really happens in whole clusters, alone and without a violation. */
@Tag("simulation")
class FaultKindTest {
  private static final long SEEDS = 3;

  /** The variant to which it can happen. */
  private static Variant variant(FaultKind kind) {
    return FaultGroups.ofPassives().contains(kind)
        ? new Variants().diskPaxos() : new Variants().multiPaxos();
  }

  @ParameterizedTest
  @EnumSource
  void eachFaultHappensWithoutAViolation(FaultKind kind) {
    long happened = 0;
    for (long seed = 1; seed <= SEEDS && happened == 0; seed++) {
      Simulation subject = kind == FaultKind.SICK_HOST || kind == FaultKind.DAMAGED_REPLICA
          ? hosts() : Simulation.of(variant(kind));
      SimulationReport report = subject.reconfigure(kind == FaultKind.JOINERS_WITHOUT_LIST)
          .seed(seed).seconds(4).load(2, 60).faults(Set.of(kind)).run();
      assertThat(report.violations()).as("%s", report).isEmpty();
      assertThat(Set.of(kind)).containsAll(report.counts().keySet());
      assertThat(report.clocksWithinBound())
          .isEqualTo(!report.counts().containsKey(FaultKind.CLOCK_BEYOND));
      happened = report.counts().getOrDefault(kind, 0L);
    }
    assertThat(happened).isPositive();
  }

  private static Simulation hosts() {
    return HostSimulations.of(new HostOptions(3, 1,
        HostSimulations.variants(List.of("multi-paxos")), Alteration.NONE, Optional.empty()));
  }

  @ParameterizedTest
  @EnumSource
  void eachFaultHappensToHostsAndRegistersOrSaysWhyNot(FaultKind kind) {
    for (Simulation subject : List.of(
        hosts().seconds(6).load(1, 200),
        Simulation.of(new Variants().abd()).nodes(3).seconds(2))) {
      assertThat(LongStream.rangeClosed(1, SEEDS).anyMatch(seed -> {
        SimulationReport report = subject.seed(seed).faults(Set.of(kind)).run();
        assertThat(report.violations()).as("%s", report).isEmpty();
        return report.counts().containsKey(kind) != report.impossible().containsKey(kind);
      })).as(subject.scenario().options()).isTrue();
    }
  }

  /** The stores that answer as acceptors. */
  private static final class Stores implements Observer {
    private final Map<NodeId, Incarnation> first = new TreeMap<>();
    private final Set<NodeId> replaced = new TreeSet<>();
    private final Set<NodeId> voting = new TreeSet<>();

    @Override
    public void started(NodeRun run) {
      Incarnation known = first.putIfAbsent(run.node(), run.incarnation());
      if (known != null && !known.equals(run.incarnation())) {
        replaced.add(run.node());
      }
    }

    @Override
    public void sent(NodeRun from, NodeId to, Message message) {
      boolean vote = message instanceof RegisterMessage.Promise promise && promise.firstStore()
          || message instanceof RegisterMessage.Accepted;
      if (vote && !from.incarnation().equals(first.get(from.node()))) {
        voting.add(from.node());
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"WIPED_DISK", "OLD_COPY", "BIT_FLIP", "SECTOR_ERROR"})
  void anEmptiedStoreLearnsButDoesNotVote(FaultKind kind) {
    int replaced = 0;
    for (long seed = 1; seed <= 2 || replaced == 0 && seed <= 8; seed++) {
      Stores stores = new Stores();
      SimulationReport report = Simulation.of(new Variants().multiPaxos())
          .seed(seed).nodes(5).seconds(8).load(2, 60).faults(Set.of(kind)).observe(stores).run();
      assertThat(report.violations()).as("%s", report).isEmpty();
      assertThat(stores.replaced).as("those left are a quorum, of one node at least")
          .hasSizeLessThan(5);
      assertThat(stores.voting).isEmpty();
      replaced += stores.replaced.size();
    }
    assertThat(replaced).isPositive();
  }

  @Test
  void variantsWithoutDurableStorageHaveNoDiskFaults() {
    for (long seed = 1; seed <= 2; seed++) {
      SimulationReport report = Simulation.of(new Variants().crashStop())
          .seed(seed).seconds(4).faults(EnumSet.range(
              FaultKind.SCATTERED_WRITES, FaultKind.OLD_COPY)).run();
      assertThat(report.violations()).as("%s", report).isEmpty();
      assertThat(report.crashes()).isZero();
    }
  }
}
