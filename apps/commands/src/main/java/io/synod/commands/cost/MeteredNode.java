package io.synod.commands.cost;

import io.synod.api.broadcast.Batch;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Effects;
import io.synod.api.effect.EventLog;
import io.synod.api.effect.Links;
import io.synod.api.effect.PluginServices;
import io.synod.api.effect.Snapshots;
import io.synod.api.effect.Timers;
import io.synod.api.event.BroadcastEvent;
import io.synod.api.event.LayerEventQueue;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.message.PluginMessage;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Slot;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.reconfig.ForwardingConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.register.ShippedAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.node.ChainMember;
import io.synod.node.FollowerVoteCounter;
import io.synod.node.LayerPlugins;
import io.synod.node.plugin.PluginHost;
import io.synod.peers.liveness.LinkWatch;
import io.synod.runtime.config.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/**
 * The layers of one member, with a network and a disk that count. Each event carries the steps that
 * have caused it. A passive acceptor runs Synod's acceptor, as in a node.
 */
final class MeteredNode implements Effects {
  private static final long LINK_NANOS = 50_000;
  private static final long FORCE_NANOS = 10_000;

  private final Member self;
  private final VirtualTime time;
  private final Map<NodeId, MeteredNode> nodes;
  private final boolean durable;
  private final PluginHost plugins = new PluginHost();
  private final LayerEventQueue events = new LayerEventQueue();
  private final ProtocolStack layers;
  private final LocalAcceptor acceptor;
  private final FollowerVoteCounter votes;
  private final LinkWatch links = new LinkWatch();
  private final ChainMember chain;
  private final List<Steps> deliveries = new ArrayList<>();
  private Steps steps = Steps.NONE;
  /** Until the last value has come along a chain. */
  private Steps relayed = Steps.NONE;
  private long forcedAt;
  private int messages;
  private int accesses;
  /** Of values, to other members. */
  private int copies;

  MeteredNode(
      Member self, NodeConfig config, LayerPlugins given, VirtualTime time,
      Map<NodeId, MeteredNode> nodes) {
    this.self = self;
    this.time = time;
    this.nodes = nodes;
    this.durable = config.module(Slot.STORAGE, Plugins.StoragePlugin.class).durable();
    NodeContext context = new NodeContext(
        self.id(), new Incarnation(nodes.size() + 1L), config.initialConfiguration(), this, time,
        (delay, task) -> later(delay, steps, task), new Random(nodes.size()), EventLog.NONE,
        config.settings());
    ConfigurationSource eras =
        new Registered(given.reconfig().create(context, CompareAndSetRegister.NONE));
    acceptor = self.isProcess() ? given.register().acceptor(context, eras)
        : ShippedAcceptor.load().create(context, eras, true);
    RoundBasedRegister register = given.register().register(context, given.quorums());
    RoundBasedConsensus consensus = given.consensus().create(context, register, eras);
    Snapshots snapshots = new NoSnapshots();
    TotalOrderBroadcast broadcast =
        given.broadcast().create(context, consensus, acceptor, eras, snapshots);
    // Neither an election nor a state machine is on the way of a command through the layers.
    layers = new ProtocolStack(context, given.register().stable(), durable, given.quorums(), eras,
        acceptor, register, consensus, null, broadcast, null, snapshots);
    votes = new FollowerVoteCounter(self.id(), acceptor::currentBallot, broadcast, given.quorums());
    chain = new ChainMember(layers.context(), layers.acceptor(), layers.broadcast());
    links.start(layers.context(), Formats.ofPeers((peer, feature) -> feature == Feature.CHAIN));
  }

  void start() {
    acceptor.onEvent(event -> {});
    layers.register().onEvent(events.to(layers.consensus()::handle));
    layers.consensus().onEvent(events.to(broadcast()::handle));
    broadcast().onEvent(events.to(this::handle));
    broadcast().timeFrom(first -> time.wallMillis());
    broadcast().limitUndecided(layers.register()::room);
    broadcast().keepLogWhile(() -> false);
    plugins.start(layers.context(), EventLog.NONE);
    acceptor.confirmFirstStore(true);
    if (self.isProcess()) {
      turn(Steps.NONE, () -> broadcast().start(InstanceId.NONE));
    }
  }

  /** A periodic task has no cause in this request, and goes on from what the node did last. */
  void turn(Steps cause, Runnable task) {
    steps = cause.request() < steps.request() ? steps : cause;
    task.run();
    if (self.isProcess()) {
      events.dispatch();
      broadcast().endOfTurn();
      events.dispatch();
    }
  }

  private Timers.Timer later(long nanos, Steps cause, Runnable task) {
    return time.after(nanos, () -> turn(cause, task));
  }

  private void handle(BroadcastEvent event) {
    if (event instanceof BroadcastEvent.Delivered e && e.value().kind() == Value.Kind.BATCH
        && Batch.count(e.value()) > 0) {
      boolean valueIsLater =
          relayed.request() == steps.request() && relayed.delays() > steps.delays();
      deliveries.add(valueIsLater ? relayed : steps);
    } else if (event instanceof BroadcastEvent.ReadIndexAnswered e) {
      e.receiver().accept(e.index());
    }
  }

  private void onMessage(NodeId from, Message message) {
    if (!self.isProcess()) {
      onAccess(from, message);
    } else if (message instanceof Request request) {
      acceptor.onRequest(from, request);
      layers.consensus().onBallotSeen(acceptor.promised());
      if (request instanceof Accept accept) {
        broadcast().onDecisions(from, accept.ballot(), accept.decided());
      }
    } else if (message instanceof Reply reply) {
      layers.register().onReply(from, reply);
      if (reply instanceof Accepted accepted) {
        votes.onAccepted(from, accepted);
      }
    } else if (message instanceof RelayedAccept m) {
      relayed = steps;
      chain.pass(from, m, accept -> onMessage(m.ballot().proposer(), accept));
    } else if (message instanceof BroadcastMessage.Decided m) {
      broadcast().onMessage(from, chain.arrived(from, m));
    } else if (message instanceof BroadcastMessage m) {
      broadcast().onMessage(from, m);
    } else if (message instanceof PluginMessage m) {
      plugins.onMessage(from, m);
    }
  }

  /** Disks and databases grant no leases. */
  private void onAccess(NodeId from, Message message) {
    if (message instanceof Request request && !(request instanceof RequestReadLease)) {
      accesses++;
      acceptor.onRequest(from, request);
    }
  }

  @Override
  public void sendNow(NodeId to, Message message) {
    MeteredNode peer = nodes.get(to);
    int hops = to.equals(self.id()) ? 0 : 1;
    messages += self.isProcess() && peer.self.isProcess() ? hops : 0;
    copies += message.payloadBytes() > 0 ? hops : 0;
    peer.later(hops * LINK_NANOS, steps.plus(hops, 0), () -> peer.onMessage(self.id(), message));
  }

  @Override
  public void persist(DurableRecord record) {
    forcedAt = durable ? time.nanos() + FORCE_NANOS : 0;
  }

  @Override
  public void afterSync(Runnable then) {
    long wait = forcedAt - time.nanos();
    later(wait, steps.plus(0, wait > 0 ? 1 : 0), then);
  }

  @Override
  public void sendAfterSync(NodeId to, Message message) {
    afterSync(() -> sendNow(to, message));
  }

  @Override
  public void dropBeforeCheckpoint() {}

  @Override
  public PluginServices plugins() {
    return plugins;
  }

  @Override
  public Links links() {
    return links;
  }

  int copies() {
    return copies;
  }

  TotalOrderBroadcast broadcast() {
    return layers.broadcast();
  }

  Steps steps() {
    return steps;
  }

  /** For each command, the steps until it was delivered here. */
  List<Steps> deliveries() {
    return deliveries;
  }

  int messages() {
    return messages;
  }

  int accesses() {
    return accesses;
  }

  /** A leader asks the master only once, so a measurement needs none. */
  private static final class Registered extends ForwardingConfigurationSource {
    Registered(ConfigurationSource inner) {
      super(inner);
    }

    @Override
    public void register(Ballot ballot, Consumer<ConfigurationSource.MasterReply> then) {
      then.accept(new ConfigurationSource.MasterReply(ballot, active()));
    }

    @Override
    public void registerAtMaster(Ballot ballot, Consumer<ConfigurationSource.MasterReply> then) {
      register(ballot, then);
    }
  }
}
