package io.synod.node.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Formats;
import io.synod.api.message.StoreCheckMessage.CompareSettings;
import io.synod.api.message.StoreCheckMessage.RunningSettings;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.testkit.fake.LayerHarness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FoundersRegistersTest {
  @ParameterizedTest
  @CsvSource({"stable, stable", "volatile, thrifty", "thrifty, thrifty"})
  void anotherNameWaitsForItsKindAndCountsAsOursIfThatFits(String kind, String comparedAs) {
    RegisterKind own = new RegisterKind("stable", "stable");
    NodeContext context = new LayerHarness().context(LayerHarness.THREE, Settings.DEFAULTS);
    PeerSettings peers = new PeerSettings(context, new LogReconfigPlugin().create(context),
        Formats.ofPeers((peer, feature) -> true), peer -> true, own.values(),
        asks -> new RunningSettings(own.values(), false, asks));
    List<String> compared = new ArrayList<>();
    FoundersRegisters founders = new FoundersRegisters(
        own, peers, (from, theirs) -> compared.add(theirs.values().get(NodeSettings.REGISTER)));

    founders.onMessage(LayerHarness.N2,
        new CompareSettings(new TreeMap<>(Map.of(NodeSettings.REGISTER, "thrifty"))));
    assertThat(compared).isEmpty();

    peers.onMessage(LayerHarness.N2,
        new RunningSettings(new RegisterKind("thrifty", kind).values(), false, false));
    founders.onNews(LayerHarness.N2);
    assertThat(compared).containsExactly(comparedAs);
  }
}
