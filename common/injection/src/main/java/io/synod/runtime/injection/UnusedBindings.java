package io.synod.runtime.injection;

import com.google.inject.Key;
import com.google.inject.spi.Element;
import com.google.inject.spi.InstanceBinding;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.EventLog;
import io.synod.api.effect.Snapshots;
import io.synod.api.effect.Timers;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.QuorumSystem;
import io.synod.api.node.NodeListener;
import io.synod.api.node.NodeObserver;
import io.synod.api.passive.ConditionalStore;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.Journal;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds bindings of Synod's types that would have no effect. A binding that a plugin or another
 * binding asks for has one. Of the others, those that try to replace a part of a node are errors.
 * The rest only get a warning, because the application may use the same module elsewhere.
 */
final class UnusedBindings {
  /** The node binds these keys itself, once it has its configuration. */
  static final Set<Key<?>> OF_THE_NODE = Set.of(
      Key.get(Storage.class), Key.get(Transport.class), Key.get(Effects.class),
      Key.get(NodeContext.class), Key.get(ProtocolStack.class));

  private static final String SYNOD = "io.synod.";

  private static final List<Alternative> ALTERNATIVES = List.of(
      madeBy(Slot.REGISTER, LocalAcceptor.class, RoundBasedRegister.class),
      madeBy(Slot.CONSENSUS, RoundBasedConsensus.class),
      madeBy(Slot.ELECTION, WeakLeaderElection.class),
      madeBy(Slot.BROADCAST, TotalOrderBroadcast.class),
      madeBy(Slot.QUORUM, QuorumSystem.class, Quorums.class, LeaderSupport.class),
      madeBy(Slot.RECONFIG, ConfigurationSource.class, CompareAndSetRegister.class),
      madeBy(Slot.STORAGE, Storage.class, Journal.class, SnapshotStore.class, Snapshots.class),
      madeBy(Slot.TRANSPORT, Transport.class, ClientTransport.class),
      new Alternative("pass a Plugins.Passive to plugin(…); the address of a member chooses it",
          List.of(Plugins.Passive.class, PassiveAcceptorStore.class, ConditionalStore.class)),
      new Alternative("bind the interface of the slot, such as Plugins.Election, or pass the plugin"
          + " to plugin(…)", List.of(Plugin.class)),
      new Alternative("a node always uses the clock of its machine; to test with virtual time, use"
          + " SimulatedCluster", List.of(Clock.class, Timers.class)),
      new Alternative("the codec is fixed, because all nodes and stores must read it; to change the"
          + " bytes on the network, bind a Plugins.TransportPlugin that wraps the codec",
          List.of(MessageCodec.class)),
      new Alternative("a node logs with SLF4J; configure the logger io.synod",
          List.of(EventLog.class, Plugins.Log.class)),
      new Alternative("the node makes it and gives it to its layers; bind the plugin of a layer,"
          + " such as Plugins.Election, and wrap what its factory method receives",
          List.of(NodeContext.class, Effects.class, ProtocolStack.class)),
      new Alternative("give values with set(key, value) or in the configuration file",
          List.of(Settings.class)),
      new Alternative("pass your state machine to NodeBuilder.stateMachine(…)",
          List.of(StateMachine.class, ReplicatedStateMachine.class)),
      new Alternative("pass it to NodeBuilder.observer(…)", List.of(NodeObserver.class)),
      new Alternative("pass it to Node.addListener(…)", List.of(NodeListener.class)));

  private final BindingGraph graph;
  private final Predicate<Key<?>> needed;
  private final List<?> received;

  private record Alternative(String advice, List<Class<?>> types) {}

  /**
   * @param needed whether a plugin or another binding asks for a key
   * @param received what the node has got from the application in other ways
   */
  UnusedBindings(BindingGraph graph, Predicate<Key<?>> needed, List<?> received) {
    this.graph = graph;
    this.needed = needed;
    this.received = received;
  }

  private static Alternative madeBy(Slot slot, Class<?>... types) {
    return new Alternative("a plugin makes it; bind Plugins." + slot.factory().getSimpleName()
        + " instead, or choose another plugin with " + slot.key(), List.of(types));
  }

  /** Checks a key that is bound, and is not that of a slot. */
  void check(Key<?> key, List<String> errors, List<String> warnings) {
    String type = key.getTypeLiteral().toString();
    if (!type.contains(SYNOD) || !OF_THE_NODE.contains(key) && isUsed(key)) {
      return;
    }
    Optional<String> advice = advice(key);
    if (advice.isPresent()) {
      errors.add("the binding of " + type + " at " + graph.source(key).orElseThrow().getSource()
          + " would have no effect: " + advice.get()
          + "; if it is for another purpose, give it an annotation such as @Named");
    } else if (!graph.isInherited(key)) {
      warnings.add("the binding of " + type + " has no effect on this node: no plugin asks for it");
    }
  }

  private boolean isUsed(Key<?> key) {
    Element source = graph.source(key).orElseThrow();
    boolean isReceived = received.stream().anyMatch(object ->
        source instanceof InstanceBinding<?> bound
            ? bound.getInstance() == object : key.getTypeLiteral().getRawType().isInstance(object));
    return isReceived || needed.test(key);
  }

  private Optional<String> advice(Key<?> key) {
    Class<?> type = key.getTypeLiteral().getRawType();
    if (key.getAnnotationType() != null || !type.getName().startsWith(SYNOD)) {
      return Optional.empty();
    }
    return ALTERNATIVES.stream()
        .filter(each -> each.types().stream().anyMatch(part -> part.isAssignableFrom(type)))
        .map(Alternative::advice).findFirst();
  }
}
