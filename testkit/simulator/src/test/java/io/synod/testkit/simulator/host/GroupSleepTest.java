package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.election.ForwardingElection;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.replication.StateComparison;
import io.synod.election.omega.OmegaPlugin;
import io.synod.host.HostContext;
import io.synod.node.NodeCore;
import io.synod.testkit.decorator.ForwardingEffects;
import io.synod.testkit.decorator.ForwardingEnvironment;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.HostSimulations;
import io.synod.testkit.simulator.NodeParts;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.node.SimulatedReplica;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica misses neither the peers that sleep, nor what happens while it sleeps itself. */
@Tag("simulation")
class GroupSleepTest {
  private static final Variant USUAL = HostSimulations.variants(List.of("multi-paxos")).get(0);

  private final List<ElectionMessage> heartbeats = new ArrayList<>();

  @Test
  void aWarningOfTheApplicationReachesTheOverview() {
    ScriptedHosts hosts = quiescent("multi-paxos");
    for (Optional<String> text : List.of(Optional.of("no database"), Optional.<String>empty())) {
      RunningReplica leader = hosts.replica(0);
      leader.post(unused -> leader.core().orElseThrow().report().applicationWarns(text));
      hosts.run(8);
      assertThat(hosts.overview(hosts.host(0)).toString().contains("no database"))
          .isEqualTo(text.isPresent());
    }
  }

  @Test
  void theElectionOfSynodNeedsNoHeartbeatsForThat() {
    keepsItsLeaderWhileOneFollowerIsAwake(USUAL);
    assertThat(heartbeats).isEmpty();
  }

  @Test
  void theElectionOfAPluginGetsTheLastHeartbeatsAgain() {
    keepsItsLeaderWhileOneFollowerIsAwake(USUAL.with(new UnawareOfHosts()));
    assertThat(heartbeats).isNotEmpty();
  }

  @Test
  void aLeaderThatLosesItsQuorumInSleepStopsLeading() {
    ScriptedHosts hosts = quiescent("multi-paxos");
    hosts.stop(hosts.host(1));
    hosts.stop(hosts.host(2));
    hosts.run(10);
    assertThat(hosts.overview(hosts.host(0)).groups().get(0).leader()).isEmpty();
  }

  @Test
  void aMainAcceptorThatFailsInSleepIsSuspended() {
    ScriptedHosts hosts = quiescent("cheap-paxos");
    hosts.stop(hosts.host(1));
    hosts.run(10);
    assertThat(hosts.log).anyMatch(line -> line.contains("changing the roles"));
  }

  @Test
  void anElectedReplicaStaysAwakeUntilPassiveAcceptorsHavePromised() {
    AtomicBoolean losing = new AtomicBoolean();
    ScriptedHosts hosts = new ScriptedHosts("disk-paxos",
        parts -> parts.process(node -> new ForwardingProcess(node) {
          @Override
          public void onMessage(NodeId from, Message message) {
            if (!(losing.get() && message instanceof RegisterMessage.Promise)) {
              super.onMessage(from, message);
            }
          }
        }));
    hosts.create();
    hosts.clients().finish();
    hosts.run(15);
    losing.set(true);
    hosts.restart(hosts.host(0));
    hosts.run(4);
    losing.set(false);
    hosts.run(10);
    assertThat(hosts.overview(hosts.host(0)).groups().get(0).leader()).isPresent();
  }

  @Test
  void aComparisonOfStatesEndsAlthoughOneReplicaIsDown() {
    ScriptedHosts hosts = quiescent("multi-paxos");
    hosts.stop(hosts.host(2));
    List<StateComparison.Verdict> verdicts = new ArrayList<>();
    SimulatedReplica leader = (SimulatedReplica) hosts.replica(0).process().orElseThrow();
    hosts.replica(0).post(unused -> leader.core().replication().verifier()
        .verify(result -> verdicts.add(result.verdict()), failure -> {
          throw failure;
        }));
    hosts.run(20);
    assertThat(verdicts).containsExactly(StateComparison.Verdict.INCOMPLETE);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void aReportThatWasLostBeforeTheSleepIsRepeated(int secondsWithoutRounds) {
    Set<Long> losing = new TreeSet<>();
    ScriptedHosts hosts = losing(NodeProgress.class, losing);
    hosts.create();
    losing.add(hosts.host(1).disk().store());
    hosts.run(1);
    hosts.clients().finish();
    hosts.run(3);
    hosts.replica(2).pause(secondsWithoutRounds * EventSimulator.SECOND, true);
    hosts.run(Math.max(6, secondsWithoutRounds + 1));
    losing.clear();
    hosts.run(30);
    assertThat(hosts.overview(hosts.host(0)).groups().get(0).problems()).isEmpty();
  }

  @Test
  void aHeartbeatThatWasLostBeforeTheSleepIsRepeated() {
    Set<Long> losing = new TreeSet<>();
    ScriptedHosts hosts = losing(ElectionMessage.Alive.class, losing);
    hosts.create();
    hosts.clients().finish();
    losing.add(hosts.host(0).disk().store());
    hosts.restart(hosts.host(1));
    hosts.run(8);
    losing.clear();
    hosts.run(30);
    assertThat(hosts.overview(hosts.host(0)).groups().get(0).problems()).isEmpty();
  }

  @Test
  void followersRepeatTheHeartbeatsThatConfirmTheLeader() {
    Set<Long> losing = new TreeSet<>();
    ScriptedHosts hosts = losing(ElectionMessage.Alive.class, losing);
    hosts.createWithFourCopies();
    hosts.clients().finish();
    hosts.run(15);
    losing.addAll(List.of(hosts.host(2).disk().store(), hosts.host(3).disk().store()));
    hosts.restart(hosts.host(1));
    hosts.run(8);
    losing.clear();
    hosts.run(30);
    assertThat(hosts.overview(hosts.host(0)).groups().get(0).problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(classes = {StoreCheckMessage.Mark.class, StoreCheckMessage.StartRecorded.class,
      StoreCheckMessage.RunningSettings.class, NodeProgress.class})
  void aRestartedReplicaDoesNotSleepWithoutTheAnswerOfAPeer(Class<?> lost) {
    Set<Long> losing = new TreeSet<>();
    ScriptedHosts hosts = losing(lost, losing);
    hosts.create();
    hosts.clients().finish();
    hosts.run(15);
    losing.add(hosts.host(2).disk().store());
    hosts.restart(hosts.host(1));
    hosts.run(1);
    losing.clear();
    hosts.run(4);
    NodeCore restarted = hosts.replica(1).core().orElseThrow();
    assertThat(restarted.hasMetAllPeers()).isTrue();
    assertThat(restarted.layers().broadcast().progressOf(hosts.replica(2).run().node()))
        .isPresent();
  }

  @Test
  void aReplicaThatSleepsWithoutARoundForgetsTheProblemsOfItsStart() {
    ScriptedHosts hosts = new ScriptedHosts("multi-paxos", Alteration.NONE);
    hosts.create();
    hosts.clients().finish();
    hosts.run(15);
    hosts.restart(hosts.host(1));
    hosts.run(8);
    assertThat(hosts.replica(1).core().orElseThrow().report().problemAfter(0)).isEmpty();
  }

  @Test
  void aRestartedReplicaFetchesWhatItHasMissedFromPeersThatSleep() {
    ScriptedHosts hosts = new ScriptedHosts("multi-paxos", Alteration.NONE);
    hosts.create();
    hosts.stop(hosts.host(1));
    hosts.run(1);
    hosts.clients().finish();
    hosts.run(5);
    hosts.host(1).start();
    hosts.run(3);
    assertThat(hosts.replica(1).core().orElseThrow().report().commands())
        .isEqualTo(hosts.replica(0).core().orElseThrow().report().commands());
  }

  private static ScriptedHosts losing(Class<?> kind, Set<Long> stores) {
    return new ScriptedHosts("multi-paxos", new Losing(kind, stores::contains, Alteration.NONE));
  }

  /** The replicas of hosts with such stores lose all messages of that kind. */
  private record Losing(Class<?> kind, LongPredicate stores, Alteration other)
      implements HostAlteration {
    @Override
    public NodeParts apply(NodeParts parts) {
      return other.apply(parts);
    }

    @Override
    public HostContext.Environment environment(HostContext.Environment sound, long store) {
      return new ForwardingEnvironment(sound) {
        @Override
        public void send(NodeId host, HostMessage message) {
          if (!(stores.test(store) && message instanceof HostMessage.Envelope envelope
              && kind.isInstance(Labeled.contentOf(envelope.message())))) {
            super.send(host, message);
          }
        }
      };
    }
  }

  private static ScriptedHosts quiescent(String variant) {
    ScriptedHosts hosts = new ScriptedHosts(variant, Alteration.NONE);
    hosts.create();
    hosts.clients().finish();
    hosts.run(15);
    hosts.log.clear();
    return hosts;
  }

  private void keepsItsLeaderWhileOneFollowerIsAwake(Variant variant) {
    List<NodeId> watched = new ArrayList<>();
    Alteration watching = parts -> parts.election((node, inner) -> new ForwardingElection(inner) {
      @Override
      public void onMessage(NodeId from, ElectionMessage message) {
        if (watched.contains(node.self())) {
          heartbeats.add(message);
        }
        super.onMessage(from, message);
      }
    });
    ScriptedHosts hosts = new ScriptedHosts(List.of(variant),
        new Losing(ElectionMessage.Alive.class, store -> !watched.isEmpty(), watching), 3, 2);
    hosts.create();
    hosts.clients().finish();
    hosts.run(15);
    hosts.log.clear();
    RunningReplica follower = hosts.replica(1);
    watched.add(follower.run().node());
    for (int second = 0; second < 10; second++) {
      follower.post(replica -> replica.assign(follower.group().entry().orElseThrow()));
      hosts.run(1);
    }
    watched.clear();
    assertThat(hosts.log).noneMatch(line -> line.matches(".*(no heartbeat|leader).*"));
    assertThat(hosts.finish()).isEmpty();
  }

  /** Has only what the stable types offer: timers without a kind, and no table of peers. */
  private static final class UnawareOfHosts implements Plugins.Election {
    @Override
    public String name() {
      return "unaware";
    }

    @Override
    public String description() {
      return "knows nothing of hosts";
    }

    @Override
    public WeakLeaderElection create(
        NodeContext node, Function<Configuration, LeaderSupport> support) {
      Effects effects = new ForwardingEffects(node.effects()) {
        @Override
        public Links links() {
          return Links.UNKNOWN;
        }
      };
      return new OmegaPlugin().create(new NodeContext(
          node.self(), node.incarnation(), node.initialConfiguration(), effects, node.clock(),
          node.timers()::after, node.random(), node.log(), node.settings()), support);
    }
  }
}
