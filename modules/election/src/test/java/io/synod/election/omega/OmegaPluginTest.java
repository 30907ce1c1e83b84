package io.synod.election.omega;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import java.time.Duration;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class OmegaPluginTest {
  @Test
  void allPluginsAreFoundByTheServiceLoader() {
    assertThat(ServiceLoader.load(Plugin.class)).filteredOn(Plugins.Election.class::isInstance)
        .extracting(Plugin::name).containsExactlyInAnyOrder(
        "fixed", "lease", "omega", "plain", "quorum-connected", "round-trip", "unstable-processes");
  }

  @Test
  void theDefaultsDoNotContradictEachOther() {
    assertThat(new OmegaPlugin().validate(Settings.DEFAULTS)).isEmpty();
  }

  @Test
  void refusesTimeoutsThatOneLostHeartbeatExceeds() {
    Settings settings = Settings.DEFAULTS.with(OmegaPlugin.TIMEOUT, Duration.ofMillis(149));
    assertThat(new OmegaPlugin().validate(settings)).singleElement().asString()
        .contains("synod.election.timeout = 149ms", "synod.election.heartbeat = 50ms");
  }

  @Test
  void refusesAMaximumBelowTheTimeout() {
    Settings settings = Settings.DEFAULTS.with(OmegaPlugin.TIMEOUT_MAX, Duration.ofMillis(299));
    assertThat(new OmegaPlugin().validate(settings)).singleElement().asString()
        .contains("synod.election.timeout-max = 299ms", "synod.election.timeout = 300ms");
  }
}
