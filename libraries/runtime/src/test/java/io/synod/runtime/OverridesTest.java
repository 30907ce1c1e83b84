package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.Binder;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.ProvisionException;
import com.google.inject.Stage;
import io.synod.api.abd.AbdNode;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.node.Node;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.quorum.MajorityPlugin;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.injection.ApplicationBindings;
import io.synod.runtime.wiring.Overrides;
import io.synod.storage.memory.MemoryStoragePlugin;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** The plugins of an application take the place of the configured ones. */
class OverridesTest extends OwnNodes {
  private static final List<Slot> SLOTS =
      Arrays.stream(Slot.values()).filter(Slot::isChosen).toList();

  @Singleton
  static final class Opened {
    final List<String> names = new ArrayList<>();

    @Inject
    Opened() {}
  }

  static final class Recording extends ForwardingPlugin.StoragePlugin {
    private final Opened opened;

    @Inject
    Recording(@Named(Plugins.CONFIGURED) Plugins.StoragePlugin inner, Opened opened) {
      super(inner);
      this.opened = opened;
    }

    @Override
    public Storage open(
        Path directory, String cluster, NodeId self, Incarnation incarnation, Settings settings)
        throws StorageException {
      opened.names.add(inner.name());
      return inner.open(directory, cluster, self, incarnation, settings);
    }
  }

  /** Quorums with a name, a key and a rule of their own. */
  static final class Own implements Plugins.Quorum {
    private static final Setting<Integer> SIZE = Setting.integer("own.size", 1, 0, 9, "a size");

    @Inject private Opened opened;

    @Override
    public String name() {
      return "own";
    }

    @Override
    public List<Setting<?>> settings() {
      return List.of(SIZE);
    }

    @Override
    public List<String> validate(Settings settings) {
      return settings.get(SIZE) == 0 ? List.of("own.size is zero") : List.of();
    }

    @Override
    public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
      opened.names.add("own");
      return new MajorityPlugin().create(acceptors, settings);
    }
  }

  private final Opened opened = new Opened();
  private final Module recording = binder -> {
    binder.bind(Opened.class).toInstance(opened);
    binder.bind(Plugins.StoragePlugin.class).to(Recording.class);
  };

  @Test
  void aBindingTakesEffectInEverySlot() throws Exception {
    Set<String> calls = ConcurrentHashMap.newKeySet();
    NodeConfig config = NodeConfig.resolve(Synod.catalog(), inputs());

    try (Node node = builder().bindings(binder -> SLOTS.forEach(
        slot -> spy(binder, slot.factory(), config.modules().get(slot), calls))).start()) {
      takesACommand(node);
    }

    assertThat(calls).contains("REGISTER acceptor", "REGISTER register", "CONSENSUS create",
        "ELECTION create", "BROADCAST create", "QUORUM with", "RECONFIG create", "STORAGE open",
        "TRANSPORT node");
  }

  private static <P> void spy(Binder binder, Class<P> type, Plugin real, Set<String> calls) {
    binder.bind(type).toInstance(type.cast(Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
          calls.add(real.slot() + " " + method.getName());
          return method.invoke(real, arguments);
        })));
  }

  @Test
  void aDecoratorGetsWhateverIsConfigured() throws Exception {
    builder().bindings(recording).start().close();
    builder().bindings(recording).set("synod.storage", "memory").start().close();
    resolved(Map.of("synod.storage", "memory")).bindings(recording).start().close();
    builder().bindings(recording).plugin(new MemoryStoragePlugin()).start().close();

    assertThat(opened.names).containsExactly("file", "memory", "memory", "memory");
  }

  @Test
  void theConfigurationShowsAPluginOfTheApplication() throws Exception {
    Overrides linked = new Overrides(ApplicationBindings.NONE.module(
        binder -> binder.bind(Plugins.Quorum.class).to(Own.class)), List.of());

    assertThat(List.of(linked.apply(Synod.catalog(), inputs()).config(),
        linked.apply(NodeConfig.resolve(Synod.catalog(), inputs())).config()))
        .allSatisfy(config -> {
          assertThat(config.modules().get(Slot.QUORUM)).isInstanceOf(Own.class)
              .isSameAs(config.quorum("own"));
          assertThat(config.initialConfiguration().quorum()).isEqualTo("own");
          assertThat(config.values()).extracting(each -> each.setting().key() + "=" + each.text())
              .contains("synod.quorum=own", "own.size=1");
        });
  }

  @Test
  void aGivenPluginHasItsNameAndItsKeys() throws Exception {
    takesACommand(builder().plugin(new Own()).set("synod.quorum", "own").set("own.size", "2"));

    assertThatThrownBy(() -> builder().plugin(new Own()).set("own.size", "0").start())
        .hasMessageContaining("synod.quorum = own: own.size is zero");
    assertThatThrownBy(() -> builder().plugin(new Own()).set("synod.quorum", "onw").start())
        .hasMessageContaining("no plugin is named 'onw'");
  }

  @Test
  void aDecoratorGetsWhatAVariantWithAPluginOfTheApplicationChooses() throws Exception {
    Path file = Files.write(
        directory.resolve("own.properties"), List.of("synod.storage = memory", "own.size = 2"));
    for (String variant : List.of(file.toString(), "memory+own")) {
      builder().bindings(recording).plugin(new Own()).set("synod.variant", variant).start().close();
    }

    assertThat(opened.names).filteredOn(name -> !name.equals("own"))
        .containsExactly("memory", "memory");
  }

  @Test
  void quorumsOfTheApplicationKeepTheirParameters() throws Exception {
    Path file = Files.write(directory.resolve("n1.properties"), List.of("synod.quorum = own:x=0"));

    assertThatThrownBy(() -> builder().configuration(file).plugin(new Own()).start().close())
        .hasMessageContaining("n1.properties:1: synod.quorum: ");
  }

  @Test
  void theChecksApplyToTheReplacementAndNotToWhatItReplaces() throws Exception {
    builder().set("synod.data", "").plugin(new MemoryStoragePlugin()).start().close();

    Map<String, String> abd = Map.of("synod.variant", "abd");
    for (NodeBuilder builder : List.of(builder().set("synod.variant", "abd"), resolved(abd))) {
      assertThatThrownBy(() -> builder.plugin(new MemoryStoragePlugin()).startRegisters())
          .isInstanceOf(InvalidConfigurationException.class)
          .hasMessageContaining("synod.storage = memory contradicts synod.variant = abd");
    }
  }

  @Test
  void pluginsShareTheSingletonsOfTheParent() throws Exception {
    Injector application = Guice.createInjector(Stage.PRODUCTION);
    NodeBuilder builder = builder().parentInjector(application)
        .bindings(binder -> binder.bind(Plugins.StoragePlugin.class).to(Recording.class));

    builder.start().close();
    builder.start().close();

    assertThat(application.getInstance(Opened.class).names).containsExactly("file", "file");
  }

  @Test
  void anApplicationInjectsTheNode() throws Exception {
    NodeBuilder builder = Synod.node();
    keys().forEach(builder::set);
    Injector application = Guice.createInjector(Stage.PRODUCTION, builder.nodeModule(), binder -> {
      binder.bind(StateMachine.class).toInstance(new CountingMachine());
      binder.bind(Plugins.Quorum.class).toInstance(new Own());
    });

    try (Node node = application.getInstance(Node.class)) {
      takesACommand(node);
      assertThat(application.getInstance(Node.class)).isSameAs(node);
      assertThat(application.getInstance(Opened.class).names).contains("own");
    }
  }

  @Test
  void aModuleKeepsTheSettingsThatItWasMadeWith() {
    NodeBuilder builder = builder().set("synod.quorum", "majorty");
    Injector application = Guice.createInjector(builder.nodeModule());
    builder.set("synod.quorum", "majority");

    assertThatThrownBy(() -> application.getInstance(Node.class))
        .isInstanceOf(ProvisionException.class)
        .hasCauseInstanceOf(InvalidConfigurationException.class);
  }

  @Test
  void atomicRegistersUseThePluginsToo() throws Exception {
    Module registers = builder().set("synod.variant", "abd").bindings(recording)
        .plugin(new Own()).registersModule();

    try (AbdNode node = Guice.createInjector(registers).getInstance(AbdNode.class)) {
      node.write("x", new byte[1]).toCompletableFuture().get();
    }

    assertThat(opened.names).endsWith("file", "own");
  }

  @Test
  void aBackupIsRestoredWithThePlugins() throws Exception {
    byte[] backup;
    try (Node node = builder().start()) {
      takesACommand(node);
      try (InputStream in = node.backup().toCompletableFuture().get()) {
        backup = in.readAllBytes();
      }
    }
    NodeBuilder restored = builder().bindings(recording).set("synod.cluster", "restored")
        .set("synod.data", directory.resolve("restored").toString());

    restored.restore(new ByteArrayInputStream(backup));

    assertThat(opened.names).containsExactly("file");
    try (Node node = restored.stateMachine(new CountingMachine()).start()) {
      takesACommand(node);
      ReadOutcome count = node.read(new byte[0]).toCompletableFuture().get();
      assertThat(ByteBuffer.wrap(((ReadOutcome.Answer) count).result()).getLong()).isEqualTo(2);
    }
  }

  private ConfigurationInputs inputs() {
    return new ConfigurationInputs(Optional.empty(), keys(), Map.of());
  }
}
