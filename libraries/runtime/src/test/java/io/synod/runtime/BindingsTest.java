package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.name.Names;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Clock;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.node.NodeObserver;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import io.synod.codec.KryoCodec;
import io.synod.election.omega.OmegaPlugin;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.storage.memory.MemoryStoragePlugin;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Bindings without effect are refused; those of earlier releases keep their meaning. */
class BindingsTest extends OwnNodes {
  private static final Map<String, String> WRAPPER = Map.of("synod.storage", "wrapper");

  /** A storage that subclasses give dependencies. */
  static class Wrapper implements Plugins.StoragePlugin {
    int opened;

    Plugins.StoragePlugin inner() {
      return new MemoryStoragePlugin();
    }

    @Override
    public String name() {
      return "wrapper";
    }

    @Override
    public boolean durable() {
      return false;
    }

    @Override
    public Storage open(
        Path directory, String cluster, NodeId self, Incarnation incarnation, Settings settings)
        throws StorageException {
      opened++;
      return inner().open(directory, cluster, self, incarnation, settings);
    }
  }

  static final class OfTheBinding extends Wrapper {
    @Inject private Plugins.StoragePlugin inner;

    @Override
    Plugins.StoragePlugin inner() {
      return inner;
    }
  }

  static final class OfTheConfigured extends Wrapper {
    @Inject @Named(Plugins.CONFIGURED) Plugins.StoragePlugin inner;
  }

  static final class OfTheNamed extends Wrapper {
    @Inject @Named("memory") Plugins.StoragePlugin inner;
  }

  static final class Stopwatch {
    final jakarta.inject.Provider<Clock> clock;

    @Inject
    Stopwatch(jakarta.inject.Provider<Clock> clock) {
      this.clock = clock;
    }
  }

  static final class Timed extends Wrapper {
    @Inject Stopwatch stopwatch;
  }

  record Network(Provider<Transport> transport) {}

  static final class Networked extends Wrapper {
    @Inject Network network;
  }

  @Test
  void aBindingOfAPartIsRefusedWithTheAlternative() {
    Map.ofEntries(
        Map.entry(Storage.class, "bind Plugins.StoragePlugin instead"),
        Map.entry(Transport.class, "bind Plugins.TransportPlugin instead"),
        Map.entry(WeakLeaderElection.class, "bind Plugins.Election instead"),
        Map.entry(RoundBasedConsensus.class, "bind Plugins.Consensus instead"),
        Map.entry(RoundBasedRegister.class, "bind Plugins.Register instead"),
        Map.entry(TotalOrderBroadcast.class, "bind Plugins.Broadcast instead"),
        Map.entry(QuorumSystem.class, "bind Plugins.Quorum instead"),
        Map.entry(ConfigurationSource.class, "bind Plugins.Reconfig instead"),
        Map.entry(Plugins.Passive.class, "plugin(…)"),
        Map.entry(OmegaPlugin.class, "bind the interface of the slot"),
        Map.entry(Clock.class, "SimulatedCluster"),
        Map.entry(MessageCodec.class, "the codec is fixed"),
        Map.entry(KryoCodec.class, "the codec is fixed"),
        Map.entry(NodeContext.class, "wrap what its factory method receives"),
        Map.entry(NodeObserver.class, "NodeBuilder.observer"))
        .forEach((type, advice) -> assertRefused(builder().bindings(bindingOf(type)),
            type.getName() + " at ", advice));
    assertRefused(builder().parentInjector(Guice.createInjector(bindingOf(Clock.class))), "Clock");
    assertRefused(builder().bindings(
        binder -> binder.bind(StateMachine.class).toInstance(new CountingMachine())),
        "NodeBuilder.stateMachine");
  }

  @Test
  void pluginsThatContradictEachOtherAreRefused() {
    assertRefused(builder().plugin(new Wrapper()).plugin(new MemoryStoragePlugin()),
        "two plugins for synod.storage");
    assertRefused(builder().plugin(new Wrapper()).bindings(storage(new MemoryStoragePlugin())),
        "Wrapper would have no effect");
  }

  @Test
  void aDecoratorOfItselfIsRefused() throws Exception {
    assertRefused(builder().bindings(storage(new OfTheBinding())), "asks for itself", "CONFIGURED");
    assertRefused(resolved(WRAPPER, new OfTheConfigured()), "is that plugin itself");
    assertRefused(builder().set("synod.storage", "wrapper").plugin(new OfTheConfigured()),
        "needs a plugin to wrap");
  }

  @Test
  void anInstalledPluginGetsAnotherByItsName() throws Exception {
    OfTheNamed plugin = new OfTheNamed();

    resolved(WRAPPER, plugin).start().close();

    assertThat(plugin.inner).isInstanceOf(MemoryStoragePlugin.class);
  }

  @Test
  void aBindingThatTheConfiguredPluginWrapsDoesNotReplaceIt() throws Exception {
    OfTheBinding outer = new OfTheBinding();
    Wrapper inner = new Wrapper();

    resolved(WRAPPER, outer).bindings(storage(inner)).start().close();

    assertThat(outer.opened).isEqualTo(1);
    assertThat(inner.opened).isEqualTo(1);
  }

  @Test
  void aBindingThatAPluginNeedsIndirectlyIsAccepted() throws Exception {
    Timed plugin = new Timed();

    resolved(WRAPPER, plugin).bindings(bindingOf(Clock.class)).start().close();

    assertThat(plugin.stopwatch.clock).isNotNull();
  }

  @Test
  void aBindingMayNeedAPartOfTheNode() throws Exception {
    Networked plugin = new Networked();

    resolved(WRAPPER, plugin).bindings(new AbstractModule() {
      @Provides
      Network network(Provider<Transport> transport) {
        return new Network(transport);
      }
    }).start().close();

    assertThat(plugin.network.transport().get()).isNotNull();
  }

  @Test
  void aModuleMayAlsoHaveWhatOnlyTheApplicationUses() throws Exception {
    StateMachine machine = new CountingMachine();

    takesACommand(builder().stateMachine(machine).bindings(binder -> {
      binder.bind(StateMachine.class).toInstance(machine);
      binder.bind(NodeId.class).toInstance(NodeId.of("n1"));
      binder.bind(MessageCodec.class).annotatedWith(Names.named("own")).toInstance(new KryoCodec());
    }));
  }

  private void assertRefused(NodeBuilder builder, String... parts) {
    assertThatThrownBy(() -> builder.start().close())
        .isInstanceOf(InvalidConfigurationException.class).hasMessageContainingAll(parts);
    assertThat(directory.resolve("n1")).doesNotExist();
  }

  private static Module storage(Plugins.StoragePlugin plugin) {
    return binder -> binder.bind(Plugins.StoragePlugin.class).toInstance(plugin);
  }

  private static <T> Module bindingOf(Class<T> type) {
    Provider<T> never = () -> {
      throw new AssertionError("nobody needs an object of " + type);
    };
    return binder -> binder.bind(type).toProvider(never);
  }
}
