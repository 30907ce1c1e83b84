package io.synod.runtime.node;

import io.synod.api.model.Release;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.election.omega.OmegaPlugin;
import io.synod.node.settings.NodeSettings;
import io.synod.reconfig.rules.NodeTraits;
import io.synod.register.readlease.LeaseSettings;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.TwoTransportsPlugin;
import io.synod.runtime.node.monitor.CertificateWatch;
import io.synod.security.SecuredTransports;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Takes from a configuration what a node compares with its store, and tells its peers. */
final class OwnSettings {
  private OwnSettings() {}

  static NodeSettings of(NodeConfig config, String machine, CertificateWatch certificate) {
    Map<String, String> texts = new HashMap<>();
    config.values().forEach(value -> texts.put(value.setting().key(), value.text()));
    SortedMap<String, String> values = NodeSettings.valuesOf(config.modules(), texts);
    values.put(NodeSettings.TLS, certificate.isIgnored() ? "off" : SecuredTransports.status(
        TwoTransportsPlugin.parts(config.modules().get(Slot.TRANSPORT))
            .map(Plugins.TransportPlugin.class::cast).toList(), config.settings()));
    String second = config.get(RuntimeSettings.SECOND_TRANSPORT);
    if (!second.isEmpty()) {
      values.merge(Slot.TRANSPORT.key(), "+" + second, String::concat);
    }
    Release release = Release.current();
    values.put(NodeSettings.RELEASE, release.version() + " (" + release.commit() + ")");
    return new NodeSettings(values, config.get(LeaseSettings.DURATION), OmegaPlugin::besideAnother,
        () -> MasterKeyCheck.hasKey(config), !config.members().isEmpty(),
        NodeTraits.of(config.modules(), config.settings()), Optional.of(machine));
  }
}
