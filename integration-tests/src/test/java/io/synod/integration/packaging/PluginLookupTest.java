package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.ShippedPlugins;
import io.synod.api.plugin.Slot;
import io.synod.client.ClientTransports;
import io.synod.runtime.Synod;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Synod's own plugins are found however an application is packed and loaded. */
class PluginLookupTest {
  private static List<String> found(ClassLoader loader) {
    return InstalledPlugins.find(loader).usable().stream().map(one -> one.getClass().getName())
        .filter(name -> name.matches("io\\.synod\\.(?!examples).*")).sorted().toList();
  }

  @Test
  void allAreFoundWithoutTheirServiceFiles() {
    ClassLoader whole = getClass().getClassLoader();
    ClassLoader withoutFiles = new ClassLoader(whole) {
      @Override
      public Enumeration<URL> getResources(String name) {
        return Collections.emptyEnumeration();
      }
    };

    assertThat(found(withoutFiles)).as("add new plugins to ShippedPlugins").isEqualTo(found(whole))
        .hasSameElementsAs(ShippedPlugins.CLASSES);
  }

  @Test
  void theyAreFoundOnAThreadWhoseLoaderSeesNoSynod(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("n1.properties"),
        "synod.node=n1\nsynod.members=n1@127.0.0.1:1\nsynod.data=unused");
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
    try {
      ClientTransports.open("local", "c", Settings.DEFAULTS).close();
      assertThat(Synod.check(file, Map.of()).modules()).containsKey(Slot.TRANSPORT);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @ParameterizedTest
  @EnumSource(value = Slot.class, names = "PASSIVE", mode = EnumSource.Mode.EXCLUDE)
  void aMissingOneIsNamed(Slot slot) throws Exception {
    Catalog catalog = Catalog.of(InstalledPlugins.find(getClass().getClassLoader()).usable()
        .stream().filter(plugin -> plugin.slot() != slot).toList(), List.of());

    assertThatThrownBy(() -> NodeConfig.resolve(catalog, ConfigurationInputs.of(
        Map.of("synod.node", "n1", "synod.members", "n1@127.0.0.1:1", "synod.data", "unused"))))
        .isInstanceOf(InvalidConfigurationException.class).hasMessageContaining(slot.key());
  }
}
