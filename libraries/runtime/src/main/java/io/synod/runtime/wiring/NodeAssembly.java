package io.synod.runtime.wiring;

import com.google.inject.CreationException;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.ProvisionException;
import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.codec.ClusterLabel;
import io.synod.node.LayerPlugins;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.TwoTransportsPlugin;
import io.synod.runtime.injection.ApplicationBindings;
import io.synod.runtime.injection.PluginInjector;
import io.synod.runtime.injection.PluginOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates the parts of one node from {@link NodeModule} and the bindings of its application. */
public final class NodeAssembly {
  private final NodeConfig config;
  private final PluginInjector plugins;
  private final PeerAddress listen;

  /** An open store, and a transport that is not started. */
  public record StoreAndNetwork(Storage storage, Transport transport, ClusterLabel label) {}

  NodeAssembly(NodeConfig config, PluginInjector plugins) {
    this(config, plugins, config.listen());
  }

  private NodeAssembly(NodeConfig config, PluginInjector plugins, PeerAddress listen) {
    this.listen = listen;
    this.config = config;
    this.plugins = plugins;
  }

  /** For a program that has no bindings. */
  public static NodeAssembly of(NodeConfig config) {
    return new NodeAssembly(
        config, new PluginInjector(ApplicationBindings.NONE, options(config), List.of()));
  }

  /** Gives a plugin what it asks for, for a command that uses it without a node. */
  public static <P extends Plugin> P injected(P plugin) {
    PluginOptions options = new PluginOptions(Map.of(), List.of(plugin), NodeAssembly::installed);
    return new PluginInjector(ApplicationBindings.NONE, options, List.of()).inject(plugin);
  }

  static PluginOptions options(NodeConfig config) {
    return new PluginOptions(config.modules(), used(config), NodeAssembly::installed);
  }

  private static List<Plugin> installed() {
    return InstalledPlugins.find(NodeAssembly.class.getClassLoader()).usable();
  }

  /** A later configuration may name any quorum system and any kind of passive acceptor. */
  static List<Plugin> used(NodeConfig config) {
    return Stream.of(config.modules().values(), config.quorums().values(),
        config.passives().values()).flatMap(Collection::stream)
        .flatMap(TwoTransportsPlugin::parts).toList();
  }

  /** The configuration, with the plugins of the application in their slots. */
  public NodeConfig config() {
    return config;
  }

  /** The plugins of the layers with what they ask for, for a command that runs no node. */
  public LayerPlugins layerPlugins() {
    return new LayerPlugins(new Quorums(name -> plugins.inject(config.quorum(name))),
        plugins.inject(config.module(Slot.RECONFIG, Plugins.Reconfig.class)),
        plugins.inject(config.module(Slot.REGISTER, Plugins.Register.class)),
        plugins.inject(config.module(Slot.CONSENSUS, Plugins.Consensus.class)),
        config.module(Slot.ELECTION, Plugins.Election.class),
        plugins.inject(config.module(Slot.BROADCAST, Plugins.Broadcast.class)));
  }

  PluginInjector plugins() {
    return plugins;
  }

  /** The same with a configuration that has the same plugins. */
  public NodeAssembly with(NodeConfig other) {
    return new NodeAssembly(other, plugins, listen);
  }

  /** The same with the address that the transport binds. */
  public NodeAssembly listeningAt(PeerAddress address) {
    return new NodeAssembly(config, plugins, address);
  }

  /**
   * Opens the store and creates the layers; starts nothing. May block. If it throws, it has closed
   * the store again.
   */
  public AssembledNode compose(NodeEnvironment environment) throws StorageException {
    return create(List.of(new LayersModule(config, environment)), injector -> new AssembledNode(
        injector.getInstance(Storage.class), injector.getInstance(Transport.class),
        injector.getInstance(ClusterLabel.class), injector.getInstance(ProtocolStack.class)));
  }

  /** The same for a node without layers. */
  public StoreAndNetwork compose() throws StorageException {
    return create(List.of(), injector -> new StoreAndNetwork(
        injector.getInstance(Storage.class), injector.getInstance(Transport.class),
        injector.getInstance(ClusterLabel.class)));
  }

  private <T> T create(List<Module> more, Function<Injector, T> parts) throws StorageException {
    NodeModule node = new NodeModule(config, listen);
    List<Module> modules = new ArrayList<>(more);
    modules.add(node);
    try {
      return parts.apply(plugins.withNode(used(config), modules));
    } catch (ProvisionException | CreationException e) {
      node.opened().ifPresent(Storage::close);
      if (e.getCause() instanceof StorageException storage) {
        throw storage;
      }
      throw unwrapped(e);
    }
  }

  /**
   * Guice wraps the exception of a factory in one of its own, whose text does not help operators.
   */
  static RuntimeException unwrapped(RuntimeException wrapper) {
    return wrapper.getCause() instanceof RuntimeException cause ? cause : wrapper;
  }
}
