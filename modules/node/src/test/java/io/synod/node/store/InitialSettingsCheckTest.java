package io.synod.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.message.StoreCheckMessage.CompareSettings;
import io.synod.api.message.StoreCheckMessage.SettingsEqual;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.storage.DurableRecord.Activated;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.testkit.fake.LayerHarness;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Nodes whose files differ in quorums must not found a cluster together. */
class InitialSettingsCheckTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private static InitialSettingsCheck of(LayerHarness harness, Configuration initial) {
    return of(harness, initial, Map.of());
  }

  private static InitialSettingsCheck of(
      LayerHarness harness, Configuration initial, Map<String, String> more) {
    NodeContext context = harness.context(initial, Settings.DEFAULTS);
    return new InitialSettingsCheck(
        context, new LogReconfigPlugin().create(context), new TreeMap<>(more));
  }

  private static CompareSettings shownBy(LayerHarness harness, InitialSettingsCheck peer) {
    peer.introduced(N1, new AnnounceStore(LayerHarness.STORE));
    return (CompareSettings) harness.takeSent().get(0).message();
  }

  @Test
  void aDifferenceIsRefusedWithKeyValuesAndNodes() {
    LayerHarness one = new LayerHarness();
    LayerHarness two = new LayerHarness(N2, LayerHarness.STORE);
    InitialSettingsCheck first = of(one, LayerHarness.THREE.quorum("weighted:n1=2,n2=1,n3=1"));
    InitialSettingsCheck other =
        of(two, LayerHarness.members("n1", "n2").quorum("weighted:n1=1,n2=2"),
            Map.of("synod.lease.duration", "1s"));
    assertThatThrownBy(() -> first.compare(N2, shownBy(two, other)))
        .isInstanceOf(StoreRefusedException.class).hasMessageContainingAll(
            "synod.quorum is weighted:n1=2,n2=1,n3=1 at n1 and weighted:n1=1,n2=2 at n2",
            "synod.members is n1,n2,n3 at n1 and n1,n2 at n2",
            "synod.lease.duration is (not given) at n1 and 1s at n2");
    assertThat(one.takeSent()).isEmpty();
  }

  @Test
  void anAnnouncementCountsWhenTheSettingsAreEqual() {
    LayerHarness one = new LayerHarness();
    LayerHarness two = new LayerHarness(N2, LayerHarness.STORE);
    InitialSettingsCheck first = of(one, LayerHarness.THREE);
    InitialSettingsCheck other = of(two, LayerHarness.THREE);
    first.compare(N2, shownBy(two, other));
    assertThat(one.takeSent()).containsExactly(new LayerHarness.Sent(N2, new SettingsEqual()));
    assertThat(other.equal(N1)).contains(new AnnounceStore(LayerHarness.STORE));
    assertThat(other.equal(N1)).as("only once").isEmpty();
  }

  /** Else a node whose file was edited would count votes by other quorums than the rest. */
  @Test
  void theInitialConfigurationInTheJournalOverridesTheFile() {
    LayerHarness harness = new LayerHarness();
    Configuration initial = LayerHarness.THREE.quorum("flexible:read=1");
    of(harness, initial).admitted();
    Activated recorded = new Activated(Era.ZERO, initial);
    assertThat(harness.takePersisted()).containsExactly(recorded);
    ConfigurationSource restarted =
        new LogReconfigPlugin().create(harness.context(LayerHarness.THREE, Settings.DEFAULTS));
    restarted.recover(recorded);
    assertThat(restarted.configuration(Era.ZERO)).isEqualTo(initial);
  }
}
