package io.synod.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader n1 reads format 3; the log has format 1. */
class LogFormatUpgradeTest {
  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private int format = 1;
  private KnownConfigurations eras = KnownConfigurations.initial(LayerHarness.THREE);
  private final LogFormatUpgrade upgrade = new LogFormatUpgrade(
      harness.context(Settings.DEFAULTS), () -> eras, broadcast, () -> format,
      () -> ClusterId.NONE, 3);

  @BeforeEach
  void lead() {
    broadcast.leading(true);
    upgrade.start();
    harness.advance(1000);
  }

  @Test
  void theFormatIsRaisedToTheHighestThatAllReplicasRead() {
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(LayerHarness.N2, new LogFormat(3, true)),
        new LayerHarness.Sent(LayerHarness.N3, new LogFormat(3, true)));
    upgrade.onMessage(LayerHarness.N2, new LogFormat(3, false));
    harness.advance(1000);
    assertThat(broadcast.take()).as("nothing is known of n3").isEmpty();
    upgrade.onMessage(LayerHarness.N3, new LogFormat(2, false));
    assertThat(broadcast.take()).as("at once").containsExactly(LogEntry.format(2));
    format = 3;
    harness.takeSent();
    harness.advance(3000);
    assertThat(harness.takeSent()).as("nothing is left to be asked").isEmpty();
  }

  @Test
  void anOldReplicaPreventsANewFormat() {
    upgrade.onMessage(LayerHarness.N2, new LogFormat(3, false));
    upgrade.onMessage(LayerHarness.N3, new LogFormat(1, false));
    harness.advance(5000);
    assertThat(broadcast.take()).isEmpty();
  }

  @Test
  void anAuxiliaryProcessOfAPendingEraMustSupportEveryFormatAbove2() {
    List<Member> members = new ArrayList<>(LayerHarness.THREE.members());
    Member auxiliary = new Member(
        NodeId.of("a"), Incarnation.FIRST_STORE, URI.create("node://a:1"), Role.AUXILIARY);
    members.add(auxiliary);
    members.add(new Member(
        NodeId.of("w"), Incarnation.FIRST_STORE, URI.create("s3://b/w"), Role.AUXILIARY));
    eras = new KnownConfigurations(Era.ZERO, new Era(1), Map.of(
        Era.ZERO, LayerHarness.THREE, new Era(1), LayerHarness.THREE.members(members)));
    upgrade.onMessage(LayerHarness.N2, new LogFormat(3, false));
    upgrade.onMessage(LayerHarness.N3, new LogFormat(3, false));
    assertThat(broadcast.take()).containsExactly(LogEntry.format(2));
    upgrade.onMessage(auxiliary.id(), new LogFormat(3, false));
    assertThat(broadcast.take()).as("a witness is no process").containsExactly(LogEntry.format(3));
  }

  @Test
  void aPeerGetsNewMessagesWhileItSaysThatItReadsThem() {
    broadcast.leading(false);
    harness.advance(1000);
    harness.takeSent();
    assertThat(upgrade.peerReads(LayerHarness.N2, Feature.LINK_PROBES)).isFalse();
    assertThat(upgrade.peerReads(LayerHarness.N2, Feature.LINK_PROBES)).isFalse();
    assertThat(harness.takeSent()).as("asked once")
        .containsExactly(new LayerHarness.Sent(LayerHarness.N2, new LogFormat(3, true)));
    upgrade.onMessage(LayerHarness.N2, new LogFormat(3, false));
    assertThat(upgrade.peerReads(LayerHarness.N2, Feature.LINK_PROBES)).isTrue();
    assertThat(upgrade.logHas(Feature.NOTES)).isFalse();
    harness.advance(4000);
    assertThat(upgrade.peerReads(LayerHarness.N2, Feature.LINK_PROBES)).as("it may have gone back")
        .isFalse();
    format = 3;
    assertThat(upgrade.peerReads(LayerHarness.N2, Feature.LINK_PROBES)).isTrue();
  }

  @Test
  void anOldAnswerRaisesNoFormat() {
    upgrade.onMessage(LayerHarness.N2, new LogFormat(3, false));
    harness.advance(4000);
    upgrade.onMessage(LayerHarness.N3, new LogFormat(3, false));
    assertThat(broadcast.take()).isEmpty();
  }

  @Test
  void aRequestForTheFormatIsAnswered() {
    harness.takeSent();
    upgrade.onMessage(LayerHarness.N2, new LogFormat(2, true));
    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(LayerHarness.N2, new LogFormat(3, false)));
  }
}
