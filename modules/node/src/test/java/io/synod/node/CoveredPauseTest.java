package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Clock;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.message.ElectionMessage;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.election.omega.OmegaPlugin;
import io.synod.peers.liveness.PeerRecords;
import io.synod.quorum.MajorityPlugin;
import io.synod.testkit.fake.LayerHarness;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader's first tick after a pause comes before the heartbeats that have arrived meanwhile. */
class CoveredPauseTest {
  private final LayerHarness harness = new LayerHarness();
  private final AtomicLong paused = new AtomicLong();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLeaderOutlastsOnlyAPauseInWhichItWasHeard(boolean heard) {
    NodeContext context = context();
    PeerRecords.of(context).coveredBy(() -> heard ? paused.get() : 0);
    WeakLeaderElection election = new OmegaPlugin().create(context, LeaderSupport.of(
        members -> new MajorityPlugin().create(members, context.settings()), true));
    election.start(1);
    election.onMessage(
        LayerHarness.N2, new ElectionMessage.Alive(new TreeMap<>(), Optional.of(LayerHarness.N1)));
    harness.advance(30);
    assertThat(election.leader()).contains(LayerHarness.N1);
    paused.set(Duration.ofSeconds(3).toNanos());
    harness.advance(30);
    assertThat(election.leader().isPresent()).isEqualTo(heard);
  }

  private NodeContext context() {
    Clock clock = new Clock() {
      @Override
      public long nanos() {
        return harness.nanos() + paused.get();
      }

      @Override
      public long wallMillis() {
        return harness.wallMillis();
      }
    };
    // These effects have the table of the peers. They are never flushed, so they need no output.
    return new NodeContext(LayerHarness.N1, LayerHarness.STORE, LayerHarness.THREE,
        new DurabilityRule(LayerHarness.N1, false, null), clock, harness, new Random(1),
        line -> {}, Settings.DEFAULTS);
  }
}
