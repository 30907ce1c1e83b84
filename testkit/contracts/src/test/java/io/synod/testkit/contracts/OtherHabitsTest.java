package io.synod.testkit.contracts;

import static io.synod.testkit.contracts.Altered.argument;
import static io.synod.testkit.contracts.Altered.around;
import static io.synod.testkit.contracts.Altered.each;
import static io.synod.testkit.contracts.Altered.with;
import static io.synod.testkit.contracts.LayerTestCluster.MS;
import static io.synod.testkit.contracts.LayerTestCluster.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.event.ConsensusEvent.EarlierBallotsSettled;
import io.synod.api.event.RegisterEvent;
import io.synod.api.event.RegisterEvent.BallotStored;
import io.synod.api.event.RegisterEvent.NextBallotNeeded;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.contracts.Altered.Change;
import io.synod.testkit.oracle.Aspect;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.HostSimulations;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variants;
import io.synod.testkit.simulator.host.HostOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Correct modules whose traffic and timing differ from the built-in ones pass our tools. */
@Tag("simulation")
class OtherHabitsTest {
  /** Answers wait for a timer and then for the disk, and each promise is stored twice. */
  private static Change lateAnswers() {
    return each(Effects.class, "sendAfterSync", (inner, node) -> (args, proceed) ->
        node.timers().after(20 * MS,
            () -> inner.afterSync(() -> inner.sendNow((NodeId) args[0], (Message) args[1]))))
        .and(around(Effects.class, "persist", (args, proceed) -> {
          proceed.call();
          return args[0] instanceof DurableRecord.Promised ? proceed.call() : null;
        }));
  }

  /** n3 gets a 1a or a 2a only when it is repeated, and no 2a reports a decision. */
  private static Change sparing() {
    return each(Effects.class, "sendNow", (inner, node) -> {
      Set<Object> offered = new HashSet<>();
      return (args, proceed) -> args[0].equals(N3) && !node.self().equals(N3)
          && (args[1] instanceof Accept m ? offered.add(m.last())
              : args[1] instanceof Prepare && offered.add(args[1])) ? null : proceed.call();
    })
        .and(argument(
            Effects.class, "sendNow", Accept.class, m -> with(m, "decided", InstanceId.NONE)));
  }

  /** After each read it asks for the next ballot, as a register does that changes its quorum. */
  @SuppressWarnings("unchecked") // The parameter of onEvent.
  private static Change nextBallots() {
    return each(RoundBasedRegister.class, "onEvent", (inner, node) -> (args, proceed) -> {
      Consumer<RegisterEvent> receiver = (Consumer<RegisterEvent>) args[0];
      inner.onEvent(event -> receiver.accept(event instanceof BallotStored e && e.ballot().k() == 0
          ? new NextBallotNeeded(e.ballot()) : event));
      return null;
    });
  }

  /** Each 2a travels as a chain with one member. */
  private static Change relayed() {
    return argument(Effects.class, "sendNow", Message.class,
        sent -> sent instanceof Accept accept ? new RelayedAccept(accept, List.of()) : sent);
  }

  /** Proposals at a full second, which is when the tests make them, wait for a timer. */
  private static Change lateProposals() {
    return each(RoundBasedRegister.class, "flush write", (inner, node) -> (args, proceed) -> {
      if (args != null) {
        node.timers().after(20 * MS, inner::flush);
      }
      return args != null || node.clock().nanos() / MS % 1_000 != 0 ? proceed.call() : false;
    });
  }

  /** A new leader begins with an empty entry, as in Raft. */
  private static Change firstEntry() {
    return each(TotalOrderBroadcast.class, "handle", (inner, node) -> (args, proceed) -> {
      if (args[0] instanceof EarlierBallotsSettled) {
        inner.proposeLogTime();
      }
      return proceed.call();
    });
  }

  /** Repeats a value also while it is still on a slow link. */
  private static Change impatient() {
    return around(Effects.class, "links", (args, proceed) -> Links.UNKNOWN);
  }

  private static Simulation simulated(Change register) {
    return Simulation.of(new Variants().multiPaxos().with(Altered.register(register))
        .with(Altered.broadcast(firstEntry()))).seconds(3);
  }

  @Test
  void theSimulatorFindsNoViolationOfSafetyOrProgress() {
    Simulation run = simulated(lateAnswers().and(sparing()).and(nextBallots()).and(impatient()));
    for (int seed = 1; seed <= 4; seed++) {
      assertThat(run.checkCost(false).seed(seed).run().violations()).as("seed %s", seed).isEmpty();
    }
  }

  @Test
  void wastedBytesViolateOnlyCost() {
    Simulation run = simulated(impatient()).faults(Set.of(FaultKind.NARROW_LINKS));
    SimulationReport all = run.run();
    assertThat(all.violationsOf(Aspect.COST)).isNotEmpty().isEqualTo(all.violations());
    SimulationReport withoutCost = run.checkCost(false).run();
    assertThat(withoutCost.violations()).isEmpty();
    assertThat(withoutCost.checked()).containsExactly(Aspect.SAFETY, Aspect.PROGRESS);
  }

  @Test
  void aGroupThatNeverRestsViolatesOnlyCost() {
    Change restless = each(TotalOrderBroadcast.class, "endOfTurn", (inner, node) -> {
      AtomicLong due = new AtomicLong(node.clock().nanos());
      return (args, proceed) -> {
        if (node.clock().nanos() - due.get() > 0) {
          due.set(node.clock().nanos() + 300 * MS);
          inner.proposeLogTime();
        }
        return proceed.call();
      };
    });
    Simulation run = HostSimulations.of(new HostOptions(3, 1,
        List.of(new Variants().multiPaxos().with(Altered.broadcast(restless))), Alteration.NONE,
        Optional.empty())).faults(Set.of()).seconds(5);
    assertThat(run.run().property()).isEqualTo("GroupsRest");
    assertThat(run.checkCost(false).run().violations()).isEmpty();
  }

  @Test
  void aRegisterThatNeverWritesViolatesProgressWithoutTheChecksOfCost() {
    Simulation run = simulated(argument(Effects.class, "sendNow", Accept.class, any -> null));
    assertThat(run.faults(Set.of()).checkCost(false).run().violationsOf(Aspect.PROGRESS))
        .isNotEmpty();
  }

  @Nested
  class OfAcceptors extends AcceptorContract {
    @Override
    protected Plugins.Register plugin() {
      return Altered.register(lateAnswers());
    }
  }

  @Nested
  class OfRegisters extends RegisterContract {
    @Override
    protected Plugins.Register plugin() {
      return Altered.register(relayed().and(lateAnswers()).and(sparing()).and(nextBallots()));
    }
  }

  @Nested
  class OfProposers extends ConsensusContract {
    @Override
    protected Plugins.Consensus plugin() {
      return Altered.consensus(lateProposals());
    }
  }

  @Nested
  class OfBroadcasts extends BroadcastContract {
    @Override
    protected Plugins.Broadcast plugin() {
      return Altered.broadcast(firstEntry());
    }
  }
}
