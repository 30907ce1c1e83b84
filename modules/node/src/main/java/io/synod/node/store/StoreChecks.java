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
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.storage.DurableRecord;
import io.synod.node.finding.MemberText;
import io.synod.node.peers.PeerNetwork;
import io.synod.replication.Replica;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LogDigests;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Decides whether this node may vote, lead and serve requests. It may not while its store could
 * lack promises, votes or decisions. Combines the checks of the store and of the log, which report
 * to this class. {@code NodeCore} calls it.
 */
public final class StoreChecks {
  private final ProtocolStack layers;
  private final NodeContext context;
  private final Replica replica;
  private final StoreAdmission admission;
  private final InitialSettingsCheck first;
  private final PeerStores stores;
  private final Landmarks landmarks;
  private final LogComparison logs;
  private final RestartCheck restart;
  private final LostStoreNotifier losses;
  private final Strangers strangers;
  private final ClusterCheck cluster;
  /** A configuration gives this store a vote, or the right to lead. */
  private boolean mayParticipate;
  private boolean hasMasterIfNeeded = true;

  /** {@code equalAtFounders} has further settings that the first members must share, by key. */
  public StoreChecks(ProtocolStack layers, Replica replica, LogDigests log, LayerEventQueue events,
      PassiveAcceptors passives, SortedMap<String, String> equalAtFounders,
      PeerNetwork network) {
    this.layers = layers;
    this.context = layers.context();
    this.replica = replica;
    Consumer<StoreEvent> results = events.to(this::onStoreEvent);
    this.admission = new StoreAdmission(
        context, layers.quorums().apply(context.initialConfiguration()),
        layers.stable() && layers.durable(), network, results);
    this.first = new InitialSettingsCheck(context, layers.configurations(), equalAtFounders);
    StartHistory starts = new StartHistory(context.settings());
    this.stores = new PeerStores(context.effects());
    this.landmarks = new Landmarks(layers, log);
    this.logs = new LogComparison(layers, log, landmarks, starts, stores, results);
    this.restart =
        new RestartCheck(layers, starts, stores, logs, passives, network::willAnswer, results);
    this.strangers = new Strangers(layers, results);
    this.cluster = new ClusterCheck(layers, replica::cluster,
        new Recognition(layers, log, stores, admission), logs, strangers, network, passives);
    this.losses = new LostStoreNotifier(context, layers.configurations());
  }

  public void recover(DurableRecord record) {
    cluster.recover(record);
    landmarks.recover(record);
    admission.recover(record);
    first.recover(record);
    restart.recover(record);
  }

  /** Starts the checks after all records are replayed. */
  public void start(boolean freshStore, long epoch) {
    if (layers.stable() && layers.durable()) {
      restart.start(freshStore, epoch);
      logs.start();
    } else {
      restart.skip();
    }
    if (layers.acceptor().isVoter()) {
      mayVote();
    }
    if (!layers.stable()) {
      losses.start();
    }
    first.start();
    if (layers.stable() || freshStore) {
      admission.start();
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
        && admission.hasForgotten(from, layers.configurations().activeConfiguration())) {
      context.effects().sendNow(
          from, new StoreCheckMessage.KnownStore(announced.incarnation(), Incarnation.FIRST_STORE));
    } else if (message instanceof StoreCheckMessage.AnnounceStore announceStore
        && first.concerns(from) && !admission.seenStores().containsKey(from)) {
      first.introduced(from, announceStore);
    } else if (message instanceof StoreCheckMessage.KnownStore answer
        && layers.acceptor().isVoter() && layers.stable() && layers.durable()) {
      // An era has named this store, so it needs no admission. An emptied peer would take it for
      // the first one, and this store would then do the same for that peer.
      admission.onMessage(
          from, new StoreCheckMessage.KnownStore(answer.asked(), Incarnation.FIRST_STORE));
    } else if (message instanceof StoreCheckMessage.CompareSettings theirs) {
      first.compare(from, theirs);
    } else if (message instanceof StoreCheckMessage.SettingsEqual) {
      first.equal(from).ifPresent(announceStore -> admission.onMessage(from, announceStore));
    } else if (message instanceof StoreCheckMessage.RestartMessage m) {
      restart.onMessage(from, m);
    } else if (message instanceof StoreCheckMessage.LogComparisonMessage m) {
      logs.onMessage(from, m);
      restart.settle();
      released = logs.released(from);
    } else if (!(message instanceof StoreCheckMessage.AnnounceCluster)) {
      admission.onMessage(from, message);
    }
    if (message instanceof StoreCheckMessage.StoreLost gone) {
      layers.register().storeLost(from, gone.lost());
    }
    return released;
  }

  /** Whether the log of that node is equal to this one; until that is known, the message waits. */
  public boolean accepts(NodeId from, Message message) {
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
    return !logs.differs(from);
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

  /** Whether the acceptor may answer a request. */
  public boolean mayAnswer() {
    return restart.hasPassed() && !logs.waits() && !strangers.isSecondCluster();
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
    if (admission.isWaiting()) {
      admission.clusterExists(from, progress.active(), progress.decided(),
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
    } else if (event instanceof StoreEvent.RestartChecked
        || event instanceof StoreEvent.LogWaitChanged) {
      tellElection();
    } else if (event instanceof StoreEvent.ConflictChanged) {
      replica.refuse(strangers.problem());
      tellElection();
    } else if (event instanceof StoreEvent.OldCopyFound e) {
      throw StoreRefusedException.oldCopy(
          context.self(), e.peer(), context.incarnation(), place());
    } else if (event instanceof StoreEvent.LogDiverged e) {
      throw StoreRefusedException.otherLog(context.self(), e.peer(), e.at(), place());
    }
  }

  private void tellElection() {
    layers.election().eligible(mayLead() && hasMasterIfNeeded);
  }

  private void admitted() {
    first.admitted();
    layers.acceptor().confirmFirstStore(true);
    mayVote();
  }

  /** These are the members now. */
  public void members(Configuration configuration) {
    admission.members(configuration);
    admission.clusterExists(context.self(), layers.configurations().active(),
        layers.broadcast().decided(), configuration.member(context.self()));
    layers.election().members(configuration);
    if (hasMasterIfNeeded != layers.configurations().allowsLeading()) {
      hasMasterIfNeeded = !hasMasterIfNeeded;
      tellElection();
    }
    logs.members(configuration);
    restart.members(configuration);
    if (mayParticipateWithoutPhase1c(configuration)) {
      mayVote();
    }
  }

  /**
   * Most stores learn from a 1c that a configuration names them. But a member that only proposes
   * receives none, and an auxiliary receives one only when another member fails.
   */
  private boolean mayParticipateWithoutPhase1c(Configuration configuration) {
    return configuration.member(context.self())
        .filter(me -> me.role() == Role.PROPOSER || me.role() == Role.AUXILIARY)
        .filter(me -> me.isStore(context.incarnation(), false)).isPresent();
  }

  /** A configuration names this store, or it is the first one of an initial member. */
  public void mayVote() {
    mayParticipate = true;
    tellElection();
    serve();
  }

  /**
   * Sends requests to the leader, except from a new initial member without a vote: its cluster
   * would seem complete, but could not tolerate the failure of another member yet.
   */
  public void serve() {
    boolean waits = !mayParticipate && admission.isWaiting();
    replica.leader(waits ? Optional.empty() : layers.election().leader());
  }

  /** Whether this node may lead and vote now. */
  public boolean mayLead() {
    return mayParticipate && mayAnswer();
  }

  /** The address at which the other members reach this node. */
  private String place() {
    return layers.configurations().activeConfiguration()
        .member(context.self()).map(MemberText::place).orElse("HOST:PORT");
  }

  private void refused(NodeId peer, Incarnation known) {
    if (layers.acceptor().isVoter()
        || mayParticipateWithoutPhase1c(layers.configurations().activeConfiguration())) {
      return; // an era names the new store
    }
    boolean deliberate = context.settings().get(ReplicationSettings.NEW_INCARNATION);
    if (layers.durable() && !deliberate) {
      throw StoreRefusedException.emptied(
          context.self(), peer, known, context.incarnation(), place());
    }
    context.log().info(
        StoreRefusedException.otherStore(context.self(), peer, known, context.incarnation())
            + ". It only learns, and has no vote until this command gives it one: synod members"
            + " replace " + context.self() + " " + context.self() + "@" + place());
    serve();
  }

  public boolean mayParticipate() {
    return mayParticipate;
  }

  /**
   * The nodes whose logs differ from this one, if this node waits because no quorum has the same
   * log; otherwise empty.
   */
  public Set<NodeId> waitsBecauseOf() {
    return logs.waits() ? logs.differing() : Collections.emptySet();
  }

  /** The peers that must still confirm the store after a restart. */
  public Set<NodeId> awaitedAfterRestart() {
    return restart.awaited();
  }

  /** Whether that member is a witness with which this node could continue after a restart. */
  public boolean isConfirmedBy(NodeId witness) {
    return restart.isConfirmedBy(witness);
  }

  public ClusterCheck cluster() {
    return cluster;
  }

  public Strangers strangers() {
    return strangers;
  }

  public StoreAdmission admission() {
    return admission;
  }

  /** A checkpoint was persisted, so older records may be deleted. */
  public void checkpointed() {
    cluster.checkpointed();
    landmarks.checkpointed();
    restart.checkpointed();
  }
}
