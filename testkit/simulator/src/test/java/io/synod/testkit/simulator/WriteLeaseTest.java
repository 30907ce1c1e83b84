package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.passive.PassiveAcceptorMutation;
import io.synod.testkit.simulator.passive.PassiveAccess;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two processes take turns at shared storage, so each takes the lease from one that is idle. */
@Tag("simulation")
class WriteLeaseTest {
  /** The seed draws the times of the lease, and the rates of the clocks. */
  private static final int SEEDS = 20;
  private static final List<NodeId> PROCESSES = List.of(NodeId.of("n1"), NodeId.of("n2"));

  private EventSimulator simulator;

  @Test
  void eachProcessSeesThePromiseOfTheOther() {
    assertThat(LongStream.range(0, SEEDS)).noneMatch(seed -> missesAPromise(Alteration.NONE, seed));
  }

  @ParameterizedTest
  @ValueSource(strings = {"leased-taken-early", "leased-never-over"})
  void twoHoldersMissAPromise(String mutant) {
    assertThat(LongStream.range(0, SEEDS).filter(s -> missesAPromise(Mutants.named(mutant), s)))
        .hasSizeGreaterThan(SEEDS / 4);
  }

  /** As in production, where the store stays open when a step is refused. */
  @Test
  void onlyAFailureMakesAProcessWaitForItsOwnLease() {
    simulator = new EventSimulator(1);
    SimulatedPassiveAcceptors storage =
        new SimulatedPassiveAcceptors(simulator, new Observer() {}, new FaultCounts(), "leased");
    PassiveAccess access = storage.access(
        PROCESSES.get(0), NodeId.of("d1"), () -> false, PassiveAcceptorMutation.NONE);
    assertThat(opensAtOnce(access)).as("first").isTrue();
    promise(access, ballot(0));
    assertThat(opensAtOnce(access)).as("again").isTrue();

    storage.failing(1);
    access.exchange(new BlockUpdate(Ballot.BOTTOM, List.of(), Optional.empty()), m -> {}, () -> {});
    simulator.runUntil(simulator.now() + EventSimulator.SECOND);
    assertThat(opensAtOnce(access)).as("after a failure").isFalse();
  }

  private static boolean opensAtOnce(PassiveAccess access) {
    AtomicBoolean opened = new AtomicBoolean();
    access.open(records -> opened.set(true), () -> {});
    return opened.get();
  }

  private boolean missesAPromise(Alteration alteration, long seed) {
    simulator = new EventSimulator(seed);
    SimulatedPassiveAcceptors storage =
        new SimulatedPassiveAcceptors(simulator, new Observer() {}, new FaultCounts(), "leased");
    List<PassiveAccess> accesses = PROCESSES.stream().map(process ->
        storage.access(process, NodeId.of("d1"), () -> false, mutation(alteration))).toList();
    accesses.forEach(access -> access.open(records -> {}, () -> {}));
    for (int turn = 1; turn <= 6; turn++) {
      promise(accesses.get(turn % 2), ballot(turn));
      if (promise(accesses.get(1 - turn % 2), ballot(turn - 1)).before(ballot(turn))) {
        return true;
      }
    }
    return false;
  }

  private static Ballot ballot(int turn) {
    return new Ballot(1 + turn, PROCESSES.get(turn % 2), 0);
  }

  /** Tries until the step succeeds, and returns the highest promise that it has seen. */
  private Ballot promise(PassiveAccess access, Ballot ballot) {
    Deque<Optional<Ballot>> outcome = new ArrayDeque<>();
    access.exchange(
        new BlockUpdate(ballot, List.of(new DurableRecord.Promised(ballot)), Optional.empty()),
        merged -> outcome.add(Optional.of(merged.promised())), () -> outcome.add(Optional.empty()));
    while (outcome.isEmpty()) {
      simulator.runUntil(simulator.now() + EventSimulator.MILLI);
    }
    return outcome.remove().orElseGet(() -> promise(access, ballot));
  }

  private static PassiveAcceptorMutation mutation(Alteration alteration) {
    PassiveAcceptorDriver driver = PassiveProxies.create(null, null, () -> true, null);
    alteration.apply(
        NodeParts.of(null, new NodeInputs(null, null, null, null, null, null, driver)));
    AtomicReference<PassiveAcceptorMutation> made = new AtomicReference<>();
    driver.tamper(made::getAndSet);
    return made.get();
  }
}
