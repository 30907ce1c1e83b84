package io.synod.typed.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.ScriptedProgram;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variants;
import io.synod.testkit.simulator.node.Findings;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.run.ProgramRun;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.tools.bank.Bank;
import io.synod.tools.bank.BankProgram;
import io.synod.tools.bank.Flaw;
import io.synod.typed.Requests;
import io.synod.typed.blocks.Counters;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class CacheSimulationTest {
  /** With all faults, a cluster serves too seldom for caches to fill. */
  private static final Set<FaultKind> MILD = EnumSet.of(FaultKind.CRASH, FaultKind.CRASH_ALL,
      FaultKind.PAUSE, FaultKind.CLOCK_DRIFT, FaultKind.CLOCK_SET);

  /** Keeps the banks of a run, whose counters only the clients with caches raise. */
  private static final class Banks implements Flaw {
    private final List<StateMachine> all = new ArrayList<>();

    @Override
    public StateMachine machine(StateMachine sound) {
      all.add(sound);
      return sound;
    }

    long writes() {
      return all.stream().mapToLong(bank -> value(bank, "k0") + value(bank, "k1")).max().orElse(0);
    }

    private static long value(StateMachine bank, String counter) {
      Counters.Value query = new Counters.Value(counter);
      byte[] answer = bank.query(
          new At(InstanceId.NONE, 0, 0, 1), ByteBuffer.wrap(Bank.TYPES.encode(query)));
      return Requests.answer(Bank.TYPES, query, new ReadOutcome.Answer(InstanceId.NONE, answer));
    }
  }

  private static Stream<String> variants() {
    return Stream.of("multi-paxos", "paxos", "cheap-paxos", "vertical-paxos", "disk-paxos");
  }

  private static Simulation caches(String variant, Flaw flaw) {
    return BankProgram.in(Simulation.of(new Variants().named(variant)),
        Set.of(BankProgram.Use.CACHES), flaw).seconds(8).load(1, 100);
  }

  @ParameterizedTest
  @MethodSource("variants")
  void noCachedReadIsStaleUnderFaultsAndChangesOfMembers(String variant) {
    Simulation run = caches(variant, Flaw.NONE);

    assertThat(Stream.of(run, run.seed(3).faults(MILD).reconfigure(true)).map(Simulation::run))
        .allSatisfy(report -> assertThat(report.violations()).as("%s", report).isEmpty());
  }

  /** The crashes are scripted, so that any seed leaves the caches time to fill. */
  @ParameterizedTest
  @MethodSource("variants")
  void cachesAnswerAndWritesGoOnAcrossRestartsOfTheLeaderAndOfAll(String variant) {
    Banks banks = new Banks();
    List<Findings> findings = new ArrayList<>();

    SimulationReport report = ScriptedProgram.in(caches(variant, banks), run -> {
      findings.add(run.findings());
      restart(run, 4, SimulatedMachine::leading);
      restart(run, 8, any -> true);
    }).nodes(3).seconds(14).faults(Set.of(FaultKind.CLOCK_DRIFT, FaultKind.CLOCK_SET)).run();

    assertThat(report.violations()).as("%s", report).isEmpty();
    assertThat(report.crashes()).isEqualTo(4);
    assertThat(findings.get(0).uses("caches")).as("hits").isGreaterThan(100);
    assertThat(banks.writes()).as("writes").isGreaterThan(10);
  }

  private static void restart(ProgramRun run, int second, Predicate<SimulatedMachine> which) {
    run.simulator().after(second * EventSimulator.SECOND, () -> run.replicas().stream()
        .map(ProgramRun.Replica::machine).filter(which).toList().forEach(run::restart));
  }
}
