package io.synod.testkit.contracts;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.EventLog;
import io.synod.api.effect.PluginServices;
import io.synod.api.effect.Timers;
import io.synod.api.message.Message;
import io.synod.api.message.PluginMessage;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.storage.DurableRecord;
import io.synod.node.plugin.PluginHost;
import io.synod.testkit.simulator.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One process with its restarts: the acceptor, the register and the configuration source of a
 * variant, and a journal. It passes messages to these layers as a node does. Subclasses add the
 * layer under test.
 */
class LayerNode implements Effects, Timers, Clock {
  private final NodeId id;
  private final LayerTestCluster<?> world;
  private final List<DurableRecord> journal = new ArrayList<>();
  private ConfigurationSource configurations;
  private LocalAcceptor acceptor;
  private RoundBasedRegister register;
  private Plugins.Register registerPlugin;
  private PluginHost plugins;
  private Incarnation store;
  private int run;
  private boolean up;

  LayerNode(NodeId id, LayerTestCluster<?> world) {
    this.id = id;
    this.world = world;
    this.registerPlugin = world.variant().register();
    this.store = LayerTestCluster.incarnation(id);
  }

  /** Starts the process, from its journal if it has one. */
  final void start() {
    up = true;
    plugins = new PluginHost();
    Variant variant = world.variant();
    NodeContext context = new NodeContext(
        id, store, world.initialConfiguration(), this, this, this,
        new Random(LayerTestCluster.incarnation(id).number()), EventLog.NONE, variant.settings());
    configurations = variant.reconfig().create(context);
    acceptor = registerPlugin.acceptor(context, configurations);
    register = registerPlugin.register(context, variant::quorums);
    compose(context);
    List.copyOf(journal).forEach(this::recover);
    journal.forEach(plugins::recover);
    plugins.start(context, context.log());
    acceptor.confirmFirstStore(world.initialConfiguration().member(id).isPresent()
        && store.equals(LayerTestCluster.incarnation(id)));
    turn(this::begin);
  }

  /** Stops the process: it loses its memory, but not its journal. */
  final void crash() {
    up = false;
    run++;
  }

  final void restart() {
    crash();
    start();
  }

  /** Starts again with its store and another register. */
  final void restartWith(Plugins.Register other) {
    registerPlugin = other;
    restart();
  }

  /** Starts again with an empty store, which no configuration names. */
  final void loseStore() {
    journal.clear();
    store = new Incarnation(store.number() + 100);
    restart();
  }

  /** Replaces the journal by the checkpoint. */
  final void compact(DurableRecord.Checkpoint checkpoint) {
    journal.clear();
    journal.add(checkpoint);
    plugins.checkpointed();
  }

  /** Creates the layers of the subclass. */
  void compose(NodeContext context) {}

  void recover(DurableRecord record) {
    configurations.recover(record);
    acceptor.recover(record);
  }

  /** Called when the journal has been replayed. */
  void begin() {}

  /** Called after the acceptor has answered. */
  void answered(NodeId from, Request request) {}

  /** Called with a message for the layers of the subclass. */
  void onMessage(NodeId from, Message message) {
    throw new AssertionError(id + " has no layer for " + message + " of " + from);
  }

  void endOfTurn() {
    register.flush();
  }

  final void turn(Runnable step) {
    step.run();
    endOfTurn();
  }

  final void hear(NodeId from, Message message) {
    if (up) {
      turn(() -> dispatch(from, message));
    }
  }

  private void dispatch(NodeId from, Message message) {
    if (message instanceof Request request) {
      acceptor.onRequest(from, request);
      answered(from, request);
    } else if (message instanceof RelayedAccept relayed) {
      List<NodeId> onward = relayed.onward();
      if (!onward.isEmpty()) {
        sendNow(
            onward.get(0), new RelayedAccept(relayed.accept(), onward.subList(1, onward.size())));
      }
      dispatch(relayed.ballot().proposer(), relayed.accept());
    } else if (message instanceof Reply reply) {
      register.onReply(from, reply);
    } else if (message instanceof PluginMessage own) {
      plugins.onMessage(from, own);
    } else {
      onMessage(from, message);
    }
  }

  final NodeId id() {
    return id;
  }

  final Incarnation store() {
    return store;
  }

  final boolean isUp() {
    return up;
  }

  final int run() {
    return run;
  }

  final LayerTestCluster<?> world() {
    return world;
  }

  final ConfigurationSource configurations() {
    return configurations;
  }

  final LocalAcceptor acceptor() {
    return acceptor;
  }

  final RoundBasedRegister register() {
    return register;
  }

  final List<DurableRecord> journal() {
    return List.copyOf(journal);
  }

  @Override
  public final void persist(DurableRecord record) {
    journal.add(record);
  }

  @Override
  public final void sendAfterSync(NodeId to, Message message) {
    world.send(new LayerTestCluster.Sent(id, to, message));
  }

  @Override
  public final void sendNow(NodeId to, Message message) {
    sendAfterSync(to, message);
  }

  @Override
  public final void afterSync(Runnable then) {
    after(0, then);
  }

  @Override
  public PluginServices plugins() {
    return plugins;
  }

  @Override
  public final void dropBeforeCheckpoint() {
    throw new AssertionError("none of these layers may delete parts of the journal");
  }

  @Override
  public final Timer after(long delayNanos, Runnable task) {
    return world.after(this, delayNanos, task);
  }

  @Override
  public final long nanos() {
    return world.now();
  }

  @Override
  public final long wallMillis() {
    return world.now() / LayerTestCluster.MS;
  }
}
