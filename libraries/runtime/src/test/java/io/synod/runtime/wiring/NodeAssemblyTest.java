package io.synod.runtime.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.AbstractModule;
import com.google.inject.Module;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.injection.ApplicationBindings;
import io.synod.storage.memory.MemoryStoragePlugin;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeAssemblyTest {
  /** What the application has, and its plugin needs. */
  private static final class Keys {
    private String last;
  }

  /** Needs no binding. */
  private static final class Counter {
    private int opened;

    @Inject
    Counter() {}
  }

  private static final class EncryptedStorage implements Plugins.StoragePlugin {
    @Inject private Keys keys;
    @Inject private Counter counter;

    @Override
    public String name() {
      return "encrypted";
    }

    @Override
    public String description() {
      return "for this test";
    }

    @Override
    public boolean durable() {
      return false;
    }

    @Override
    public Storage open(
        Path directory, String cluster, NodeId self, Incarnation newIncarnation,
        Settings settings) throws StorageException {
      keys.last = self.name();
      counter.opened++;
      return new MemoryStoragePlugin().open(directory, cluster, self, newIncarnation, settings);
    }
  }

  private static NodeConfig config(Plugins.StoragePlugin storage) throws Exception {
    NodeConfig c = NodeConfig.resolve(
        Catalog.discover(NodeAssemblyTest.class.getClassLoader(), List.of()),
        new ConfigurationInputs(Optional.empty(), Map.of(
            "synod.node", "n1", "synod.members", "n1@localhost:1", "synod.storage", "memory",
            "synod.transport", "local"), Map.of()));
    var modules = new EnumMap<>(c.modules());
    modules.put(Slot.STORAGE, storage);
    return new NodeConfig(
        c.node(), c.cluster(), c.members(), c.initialConfiguration(), c.listen(), c.data(),
        c.variant(), c.settings(), modules, c.quorums(), c.passives(), c.values(), c.warnings());
  }

  @Test
  void aPluginReceivesItsDependencies() throws Exception {
    Keys keys = new Keys();
    EncryptedStorage plugin = new EncryptedStorage();
    Module application = new AbstractModule() {
      @Override
      protected void configure() {
        bind(Keys.class).toInstance(keys);
      }
    };
    new Overrides(ApplicationBindings.NONE.module(application), List.of()).apply(config(plugin))
        .compose().storage().close();
    assertThat(keys.last).isEqualTo("n1");
    assertThat(plugin.counter.opened).isEqualTo(1);
  }

  @Test
  void aPluginWithoutItsDependencyIsNamed() throws Exception {
    NodeConfig config = config(new EncryptedStorage());
    assertThatThrownBy(() -> NodeAssembly.of(config).compose())
        .hasMessageContaining("Keys").hasMessageContaining("EncryptedStorage");
  }
}
