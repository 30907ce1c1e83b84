package io.synod.node.store;

import io.synod.api.event.LayerEventQueue;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.storage.DurableRecord;
import io.synod.node.finding.MemberText;
import io.synod.node.peers.PeerNetwork;
import io.synod.replication.Replica;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LogDigests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs the checks of the store and of the log, and passes their messages and events on. What
 * follows from their results is in {@link StoreStatus}. {@code NodeCore} calls this class.
 */
public final class StoreChecks {
  private final ProtocolStack layers;
  private final NodeContext context;
  private final Replica replica;
  private final NewStoreCheck newStore;
  private final InitialSettingsCheck first;
  private final PeerStores stores;
  private final StartHistory starts;
  private final Landmarks landmarks;
  private final LogComparison logs;
  private final ForeignEras eras;
  private final RestartCheck restart;
  private final LostStoreNotifier losses;
  private final Strangers strangers;
  private final Recognition recognition;
  private final ClusterCheck cluster;
  private final Runnable changed;
  /** An era has named this very store, for a vote or for the right to lead. */
  private boolean named;
  private Optional<NodeId> served = Optional.empty();

  /**
   * Nothing happens before {@link #start}.
   *
   * @param equalAtFounders further settings that the first members must share, by key
   * @param changed runs when the {@link #status} or the members may have changed
   */
  public StoreChecks(ProtocolStack layers, Replica replica, LogDigests log, LayerEventQueue events,
      PassiveAcceptors passives, SortedMap<String, String> equalAtFounders,
      PeerNetwork network, Runnable changed) {
    this.changed = changed;
    this.layers = layers;
    this.context = layers.context();
    this.replica = replica;
    Consumer<StoreEvent> results = events.to(this::onStoreEvent);
    this.newStore = new NewStoreCheck(
        context, layers.quorums().apply(context.initialConfiguration()),
        layers.stable() && layers.durable(), layers.configurations()::activeConfiguration,
        layers.acceptor()::isVoter, network, results);
    this.first = new InitialSettingsCheck(context, layers.configurations(), equalAtFounders);
    this.starts = new StartHistory(context.settings());
    this.stores = new PeerStores(context.effects());
    ConfigurationSource configurations = layers.configurations();
    StoreContents contents = new StoreContents(
        context.self(), configurations, layers.acceptor(), layers.broadcast(), layers.snapshots());
    this.landmarks = new Landmarks(context, layers.broadcast(), log);
    this.logs = new LogComparison(
        context, configurations, log, landmarks, starts, stores, this::wouldMislead, results);
    this.eras = new ForeignEras(layers, logs, () -> status() instanceof StoreStatus.Voting);
    this.strangers = new Strangers(context, configurations, layers.quorums(), network, results);
    // A copy of a running node must not go on alone, or record its start at a witness.
    this.restart = new RestartCheck(context, contents, starts, stores, logs, passives,
        peer -> network.willAnswer(peer) || strangers.isRefusedBy(peer), results);
    this.recognition = new Recognition(context, contents, log, stores, newStore);
    this.cluster = new ClusterCheck(
        context, configurations, replica::cluster, recognition, logs, strangers, network, passives);
    this.losses = new LostStoreNotifier(context, layers.configurations());
  }

  private boolean wouldMislead(NodeId peer) {
    return cluster.wouldMislead(peer);
  }

  /** A restart does not wait for these peers: a host has given them the time to connect before. */
  public void knownDown(Predicate<NodeId> peers) {
    restart.knownDown(peers);
  }

  public void recover(DurableRecord record) {
    cluster.recover(record);
    landmarks.recover(record);
    newStore.recover(record);
    first.recover(record);
    restart.recover(record);
  }

  /** Starts the checks after all records are replayed. */
  public void start(boolean freshStore, long epoch) {
    strangers.start(starts.isEmpty());
    if (layers.stable() && layers.durable()) {
      restart.start(freshStore, epoch);
      logs.start();
    } else {
      restart.skip();
    }
    if (layers.acceptor().isVoter()) {
      onNamed();
    }
    if (!layers.stable()) {
      losses.start();
    }
    first.start();
    if (layers.stable() || freshStore) {
      newStore.start();
    } else {
      context.log().info("restarted without stable storage: from now on this node only learns and"
          + " has no vote");
    }
  }

  /**
   * Handles a message of a peer. Returns the peer's messages that have waited for the comparison of
   * its log and can be handled now.
   */
  public List<Message> onMessage(NodeId from, StoreCheckMessage message) {
    List<Message> released = List.of();
    if (message instanceof StoreCheckMessage.AnnounceStore announced
        && first.concerns(from) && newStore.awaitsFirstStoreOf(from)) {
      first.introduced(from, announced);
    } else if (message instanceof StoreCheckMessage.CompareSettings theirs) {
      first.compare(from, theirs);
    } else if (message instanceof StoreCheckMessage.SettingsEqual) {
      first.equal(from).ifPresent(announced -> newStore.meet(from, announced));
    } else if (message instanceof StoreCheckMessage.RestartMessage m) {
      restart.onMessage(from, m);
    } else if (message instanceof StoreCheckMessage.LogComparisonMessage m) {
      logs.onMessage(from, m);
      restart.settle();
      released = logs.released(from);
    } else if (!(message instanceof StoreCheckMessage.AnnounceCluster)) {
      newStore.onMessage(from, message);
    }
    if (message instanceof StoreCheckMessage.StoreLost gone) {
      layers.register().storeLost(from, gone.lost());
    }
    return released;
  }

  /** Whether the log of that node is equal to this one; until that is known, the message waits. */
  public boolean accepts(NodeId from, Message message) {
    if (!from.equals(context.self()) && eras.holdsBack(from, message)) {
      return false;
    }
    boolean joins = message instanceof RegisterMessage.Prepare
        || message instanceof RegisterMessage.StartBallot
        || message instanceof BroadcastMessage.FetchDecisions || passesEra(from, message)
        // The echo would say that the postponed requests are lost; a decision would fetch a value
        // that waits among them.
        || (message instanceof LinkMessage.Probe || message instanceof BroadcastMessage.Decided)
            && logs.hasPostponed(from);
    if (joins && !from.equals(context.self()) && !logs.isCurrent(from)) {
      logs.postpone(from, message);
      return false;
    }
    if (message instanceof ReconfigMessage.ConfigurationActive told && hasOtherLog(from)
        && passesEra(from, told)) {
      logs.laterEra(from, told.configuration(), layers.quorums().apply(told.configuration()));
    }
    return !hasOtherLog(from);
  }

  /** Whether the layers get no message of that peer, because its log differs. */
  public boolean hasOtherLog(NodeId peer) {
    return logs.differs(peer);
  }

  /**
   * Whether one of two nodes with logs would take its era from the other. A node whose peers were
   * all replaced cannot ask for a comparison, because only the era has their addresses.
   */
  private boolean passesEra(NodeId from, Message message) {
    if (message instanceof ReconfigMessage.ConfigurationActive told) {
      return told.era().compareTo(layers.configurations().active()) > 0
          && logs.reportsRegularly(from);
    }
    return message instanceof BroadcastMessage.NodeProgress progress
        && progress.active().compareTo(layers.configurations().active()) < 0
        && logs.reportsRegularly(from);
  }

  /** Whether this store may vote now, and if not, why. */
  public StoreStatus status() {
    return StoreStatus.of(
        named, newStore.result(), restart.result(), logs.result(), strangers.result());
  }

  /**
   * A peer's acceptor has answered, which shows what its store contains. Only answers that this
   * node can check are remembered: about ballots that it has promised itself, and values that it
   * has voted for or knows to be decided. Others would make the peer's store look like an old copy.
   */
  public void answered(NodeId from, RegisterMessage.Reply reply) {
    LocalAcceptor own = layers.acceptor();
    boolean isKnown = !own.promised().before(reply.ballot())
        && (!(reply instanceof RegisterMessage.Accepted accepted)
            || !layers.broadcast().decided().before(accepted.upTo())
            || own.vote(accepted.upTo()) != null);
    if (isKnown) {
      stores.answered(from, reply);
    }
  }

  /** That value is now the last one of the log. */
  public void delivered(InstanceId instance, Value value) {
    landmarks.delivered(instance, value);
  }

  /** A peer has reported its progress. */
  public void heard(NodeId from, BroadcastMessage.NodeProgress progress) {
    if (newStore.isWaiting()) {
      newStore.clusterExists(from, progress.active(), progress.decided(),
          layers.configurations().activeConfiguration().member(context.self())
              .filter(self -> layers.configurations().active().equals(progress.active())));
    }
    restart.heard(from);
  }

  private void onStoreEvent(StoreEvent event) {
    if (event instanceof StoreEvent.Admitted) {
      admitted();
    } else if (event instanceof StoreEvent.Refused e) {
      refused(e.peer(), e.known());
    } else if (event instanceof StoreEvent.Replaced) {
      losses.firstStoreLost();
    } else if (event instanceof StoreEvent.ResultChanged
        || event instanceof StoreEvent.ConflictChanged) {
      changed.run();
    } else if (event instanceof StoreEvent.OldCopyFound e) {
      throw StoreRefusedException.oldCopy(
          context.self(), e.peer(), context.incarnation(), seat());
    } else if (event instanceof StoreEvent.LogDiverged e) {
      throw StoreRefusedException.otherLog(context.self(), e.peer(), e.at(), seat());
    }
  }

  private void admitted() {
    first.admitted();
    layers.acceptor().confirmFirstStore(true);
    newStore.pass();
    changed.run();
    serve();
  }

  /**
   * Whether the era 0 of a peer replaces that of the file. Those who both name this node, among
   * others, must compare their lists instead.
   */
  public boolean takesFounders(Configuration founders) {
    Configuration file = context.initialConfiguration();
    return isEmpty() && (founders.member(context.self()).isEmpty()
        || file.member(context.self()).isEmpty() || file.members().size() == 1);
  }

  /** Whether the store has nothing of any cluster. */
  public boolean isEmpty() {
    return recognition.isEmpty();
  }

  /** These are the members now. */
  public void members(Configuration configuration) {
    newStore.members(configuration);
    newStore.clusterExists(context.self(), layers.configurations().active(),
        layers.broadcast().decided(), configuration.member(context.self()));
    layers.election().members(configuration);
    changed.run();
    QuorumSystem quorums = layers.quorums().apply(configuration);
    logs.members(configuration, quorums);
    restart.members(configuration, quorums);
    if (isNamedWithoutPhase1c(configuration)) {
      onNamed();
    }
  }

  /**
   * Most stores learn from a 1c that a configuration names them. But a member that only proposes
   * receives none, and an auxiliary receives one only when another member fails.
   */
  private boolean isNamedWithoutPhase1c(Configuration configuration) {
    return configuration.member(context.self())
        .filter(me -> me.role() == Role.PROPOSER || me.role() == Role.AUXILIARY)
        .filter(me -> me.isStore(context.incarnation(), false)).isPresent();
  }

  /** A configuration names this store. */
  public void onNamed() {
    named = true;
    changed.run();
    if (!receiver().equals(served)) { // the same leader would get each open request twice
      serve();
    }
  }

  /**
   * Sends requests to the leader, except from a new initial member without a vote: its cluster
   * would seem complete, but could not tolerate the failure of another member yet.
   */
  public void serve() {
    served = receiver();
    replica.leader(served);
  }

  private Optional<NodeId> receiver() {
    return !named && isFounding() ? Optional.empty() : layers.election().leader();
  }

  /** This node as a command names it. */
  private String seat() {
    return layers.configurations().activeConfiguration()
        .member(context.self()).map(MemberText::seat).orElse(context.self() + "@HOST:PORT");
  }

  private void refused(NodeId peer, Incarnation known) {
    Configuration active = layers.configurations().activeConfiguration();
    if (layers.acceptor().isVoter() || isNamedWithoutPhase1c(active)
        || newStore.isNeedlessIn(active)) {
      serve();
      return;
    }
    boolean deliberate = context.settings().get(ReplicationSettings.NEW_INCARNATION);
    if (layers.durable() && !deliberate) {
      throw StoreRefusedException.emptied(
          context.self(), peer, known, context.incarnation(), seat());
    }
    context.log().info(
        StoreRefusedException.otherStore(context.self(), peer, known, context.incarnation())
            + ". It only learns, and has no vote until this command gives it one: synod members"
            + " replace " + context.self() + " " + seat());
    serve();
  }

  /** Whether that member is a witness with which this node could continue after a restart. */
  public boolean isConfirmedBy(NodeId witness) {
    return restart.isConfirmedBy(witness);
  }

  /** Whether all peers have recorded this start, and have shown their logs. */
  public boolean isConfirmedByAll() {
    return restart.isConfirmedByAll();
  }

  public ClusterCheck cluster() {
    return cluster;
  }

  /** About processes that call this node, but do not belong to its cluster. */
  public Optional<String> warning() {
    return strangers.warning().or(eras::warning);
  }

  public Strangers strangers() {
    return strangers;
  }

  /** Whether this new store still asks the initial members to confirm it. */
  public boolean isFounding() {
    return newStore.isWaiting();
  }

  /** Whether this is the store that a configuration means by {@link Incarnation#FIRST_STORE}. */
  public boolean isFirstStore() {
    return newStore.isAdmitted();
  }

  /** The first store that this node has met under each id. */
  public Map<NodeId, Incarnation> seenStores() {
    return newStore.seenStores();
  }

  /** A checkpoint was persisted, so older records may be deleted. */
  public void checkpointed() {
    cluster.checkpointed();
    landmarks.checkpointed();
    restart.checkpointed();
  }
}
