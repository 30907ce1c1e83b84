package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.election.ForwardingElection;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.message.ElectionMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.election.omega.OmegaPlugin;
import io.synod.testkit.decorator.ForwardingEffects;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.HostSimulations;
import io.synod.testkit.simulator.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A replica that is awake does not miss the peers that sleep. */
class GroupSleepTest {
  private static final Variant USUAL = HostSimulations.variants(List.of("multi-paxos")).get(0);

  private final List<ElectionMessage> heartbeats = new ArrayList<>();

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
    ScriptedHosts hosts = new ScriptedHosts(List.of(variant), watching, 3, 2);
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
