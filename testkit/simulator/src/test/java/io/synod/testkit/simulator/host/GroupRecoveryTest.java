package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.HostMessage;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.election.omega.LowestIdPlugin;
import io.synod.host.HostContext;
import io.synod.testkit.decorator.ForwardingEnvironment;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups serve and get all their votes back after losses and stalled moves. */
@Tag("simulation")
class GroupRecoveryTest {
  @ParameterizedTest
  @CsvSource({"multi-paxos,0", "vertical-paxos,1", "cheap-paxos,1", "cheap-paxos,2"})
  void aFounderThatAnOldCopyOfItsHostCreatesAgainGetsAVote(String variant, int position) {
    ScriptedHosts hosts = new ScriptedHosts(variant, Alteration.NONE);
    HostDisk.Image image = hosts.host(position).disk().copy();
    hosts.create();
    restoreWhileIdle(hosts, hosts.host(position), image);
    assertThat(hosts.finish()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos,0", "vertical-paxos,1", "cheap-paxos,1", "cheap-paxos,2"})
  void aMovedCopyThatAnOldCopyOfItsHostCreatesAgainGetsAVote(String variant, int position) {
    ScriptedHosts hosts = new ScriptedHosts(variant, Alteration.NONE);
    HostDisk.Image image = hosts.spare().disk().copy();
    hosts.create();
    hosts.move(hosts.host(position), hosts.spare());
    restoreWhileIdle(hosts, hosts.spare(), image);
    assertThat(hosts.finish()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aProposerWithANewStoreCanLeadAgain(boolean leaderMoves) {
    ScriptedHosts hosts = new ScriptedHosts("disk-paxos", Alteration.NONE);
    HostDisk.Image image = hosts.host(1).disk().copy();
    hosts.create();
    hosts.startWith(hosts.host(1), image, SimulatedHost.Content.SPOILED);
    if (leaderMoves) {
      hosts.move(hosts.host(0), hosts.spare());
    }
    hosts.run(15);

    assertThat(hosts.replica(1).process().orElseThrow().votes()).isTrue();
    assertThat(hosts.finish()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"disk-paxos,3", "witness,2"})
  void aGroupWithPassiveAcceptorsSurvivesACrashOfAllItsNewReplicas(String variant, int copies) {
    ScriptedHosts hosts = new ScriptedHosts(variant, Alteration.NONE);
    List<SimulatedHost> all = IntStream.range(0, copies).mapToObj(hosts::host).toList();
    hosts.world().disks.loseAllUnforced();
    all.forEach(host -> host.running().orElseThrow().crashAfterCreation(EventSimulator.SECOND / 2));
    hosts.create();
    all.forEach(SimulatedHost::start);
    hosts.run(5);
    assertThat(hosts.finish()).isEmpty();
  }

  @Test
  void anEmptiedAuxiliaryGetsAVoteAlthoughItHasIgnoredAnElection() {
    ScriptedHosts hosts = new ScriptedHosts("cheap-paxos", Alteration.NONE);
    HostDisk.Image image = hosts.spare().disk().copy();
    hosts.create();
    hosts.move(hosts.host(2), hosts.spare());
    hosts.stop(hosts.host(0));
    hosts.stop(hosts.host(1));
    hosts.startWith(hosts.spare(), image, SimulatedHost.Content.SPOILED);
    hosts.host(0).start();
    hosts.run(8);

    hosts.host(1).start();
    hosts.run(15);

    assertThat(hosts.spare().replicas().get(0).process().orElseThrow().votes()).isTrue();
    assertThat(hosts.finish()).isEmpty();
  }

  @Test
  void anOldCopyOfTheOnlyFounderFoundsNoSecondMaster() {
    ScriptedHosts hosts = new ScriptedHosts("multi-paxos", Alteration.NONE, 1, 0);
    HostDisk.Image image = hosts.firstFounder().disk().copy();
    hosts.run(3);
    hosts.stop(hosts.firstFounder());

    hosts.startWith(hosts.firstFounder(), image, SimulatedHost.Content.SPOILED);
    hosts.run(3);

    assertThat(hosts.log).anyMatch(line -> line.contains("before it bootstrapped the cluster"));
    hosts.create();
    assertThat(hosts.finish()).isEmpty();
  }

  @Test
  void aCopyThatHasMovedAwayAsksNothingOfTheOperator() {
    ScriptedHosts hosts = new ScriptedHosts("multi-paxos", Alteration.NONE);
    hosts.create();
    hosts.stop(hosts.host(1)); // so the move cannot be completed
    hosts.move(hosts.host(2), hosts.spare());
    hosts.run(15);
    assertThat(hosts.log).anyMatch(line -> line.contains("Its host deletes it"))
        .noneMatch(line -> line.contains("Switch it off") || line.contains("synod members add"));
  }

  @Test
  void aGroupRestsAlthoughItsAuxiliaryIsToldToSkipACommand() {
    ScriptedHosts hosts = new ScriptedHosts("cheap-paxos", Alteration.NONE);
    hosts.create();
    hosts.replica(0).submitBroken();
    hosts.run(15);
    String command = hosts.host(0).failedAt();
    assertThat(command).startsWith("g@");

    for (int position = 0; position < 3; position++) {
      hosts.host(position).skip(List.of(command));
      hosts.restart(hosts.host(position));
    }
    hosts.run(15);
    hosts.restart(hosts.host(2));

    assertThat(hosts.finish()).isEmpty();
  }

  private static void restoreWhileIdle(
      ScriptedHosts hosts, SimulatedHost host, HostDisk.Image image) {
    hosts.clients().finish();
    hosts.run(10);
    hosts.startWith(host, image, SimulatedHost.Content.SPOILED);
  }

  @Test
  void aRestartedAuxiliaryAsksAgainForTheLogOfTheLastMainAcceptor() {
    AtomicBoolean lossy = new AtomicBoolean();
    ScriptedHosts hosts = new ScriptedHosts("cheap-paxos", losesLogStates(lossy));
    hosts.create();
    lossy.set(true);
    hosts.stop(hosts.host(1));
    hosts.host(1).empty();
    hosts.restart(hosts.host(2));
    hosts.run(3);
    lossy.set(false);
    hosts.host(1).start();
    assertThat(hosts.finish()).isEmpty();
  }

  @Test
  void aHostWithTwoCopiesOffersNoReplicaWhoseStateMachineIsClosed() {
    ScriptedHosts hosts = new ScriptedHosts("cheap-paxos", Alteration.NONE);
    hosts.create();
    RunningReplica main = hosts.replica(0);
    hosts.stop(hosts.host(1));
    hosts.replica(2).pause(10 * EventSimulator.SECOND, false);
    hosts.move(hosts.host(0), hosts.spare());
    hosts.move(hosts.host(2), hosts.host(0));
    assertThat(hosts.host(0).running().orElseThrow().replicas()).hasSize(2);
    assertThat(hosts.offeredBy(hosts.host(0))).isPresent().get().isNotSameAs(main);
    hosts.host(1).start();
    assertThat(hosts.finish()).isEmpty();
  }

  private static HostAlteration losesLogStates(AtomicBoolean lossy) {
    return new HostAlteration() {
      @Override
      public HostContext.Environment environment(HostContext.Environment network, long store) {
        return new ForwardingEnvironment(network) {
          @Override
          public void send(NodeId host, HostMessage message) {
            if (!(lossy.get() && message instanceof HostMessage.Envelope envelope
                && envelope.message() instanceof StoreCheckMessage.LogState)) {
              network.send(host, message);
            }
          }
        };
      }
    };
  }

  @Test
  void theOnlyReplicaOfAGroupKeepsItsLeaseOnLeadership() {
    ScriptedHosts hosts = new ScriptedHosts("disk-paxos+lease", Alteration.NONE);
    hosts.createWithOneCopy();
    hosts.clients().finish();
    hosts.run(3);
    Ballot ballot = hosts.replica(0).core().orElseThrow().layers().acceptor().promised();
    hosts.run(10);
    assertThat(hosts.replica(0).core().orElseThrow().layers().acceptor().promised())
        .isEqualTo(ballot);
    assertThat(hosts.finish()).isEmpty();
  }

  @Test
  void noFaultTakesAnUnstartedFounderThatTheLeaseWillNeed() {
    ScriptedHosts hosts = new ScriptedHosts("sql+lease", Alteration.NONE);
    hosts.createOtherFrom(1);
    assertThat(hosts.host(1).mayLose()).isTrue();
    beginWithoutTheSecondFounder(hosts);
    assertThat(hosts.host(1).mayLose()).isFalse();
  }

  @Test
  void onlyAGroupThatLosesItsUnstartedFounderIsGivenUp() {
    ScriptedHosts losing = new ScriptedHosts("sql+lease", Alteration.NONE);
    beginWithoutTheSecondFounder(losing);
    assertThat(losing.group().isDoomed()).isFalse();
    loseDisk(losing.host(1));
    assertThat(losing.group().isDoomed()).isTrue();

    ScriptedHosts later = new ScriptedHosts("sql+lease", Alteration.NONE);
    beginWithoutTheSecondFounder(later);
    later.run(8);
    loseDisk(later.host(1));
    assertThat(later.group().isDoomed()).isFalse();
  }

  /** The file of the first host names an election that needs no second process. */
  private static void beginWithoutTheSecondFounder(ScriptedHosts hosts) {
    hosts.host(0).restartWith(variant -> variant.with(new LowestIdPlugin()));
    hosts.run(2);
    hosts.host(1).hang(8 * EventSimulator.SECOND);
    hosts.create();
  }

  private static void loseDisk(SimulatedHost host) {
    host.crash();
    host.empty();
  }

  @Test
  void aChangeOfTheElectionEndsAlthoughTheFirstReplicaHasTheNewOneAlone() {
    ScriptedHosts changing = new ScriptedHosts("multi-paxos,multi-paxos+lease", Alteration.NONE);
    changing.create();
    changing.changeVariant();
    assertThat(changing.finish()).isEmpty();
    assertThat(changing.replica(0).plan().shape().label()).isEqualTo("multi-paxos+lease");
  }
}
