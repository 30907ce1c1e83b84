package io.synod.node;

import io.synod.api.effect.MessageHandler;
import io.synod.api.effect.Snapshots;
import io.synod.api.event.AcceptorsNeeded;
import io.synod.api.event.BroadcastEvent;
import io.synod.api.event.BroadcastEvent.Delivered;
import io.synod.api.event.BroadcastEvent.ReadIndexAnswered;
import io.synod.api.event.BroadcastEvent.SnapshotInstalled;
import io.synod.api.event.ConfigurationActivated;
import io.synod.api.event.LayerEventQueue;
import io.synod.api.format.Feature;
import io.synod.api.message.AbdMessage;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.Labeled;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.message.PluginMessage;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.message.StoreCheckMessage.SettingsMessage;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.node.finding.Concerns;
import io.synod.node.leader.CommonElection;
import io.synod.node.leader.Leadership;
import io.synod.node.leader.Tenure;
import io.synod.node.peers.ConnectedPeers;
import io.synod.node.peers.OwnSpace;
import io.synod.node.peers.Peers;
import io.synod.node.plugin.PluginHost;
import io.synod.node.settings.SettingsAgreement;
import io.synod.node.status.PassiveFailures;
import io.synod.node.status.PeerRoundTrips;
import io.synod.node.status.StatusParts;
import io.synod.node.status.StatusReport;
import io.synod.node.store.StoreChecks;
import io.synod.node.store.StoreStatus;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.liveness.LinkWatch;
import io.synod.peers.timing.Schedule;
import io.synod.reconfig.change.NodeServices;
import io.synod.replication.Replica;
import io.synod.replication.apply.UserCode;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.MachineBusyException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One node without threads, clocks or I/O: a list of its parts, and of where each message and each
 * event goes. The runtime or the simulator calls it, always on the loop.
 */
public final class NodeCore implements MessageHandler {
  private final LayerEventQueue events = new LayerEventQueue();
  private final Questions questions = new Questions();
  /** Acceptor, register, consensus, election and broadcast, as the variant has chosen them. */
  private final ProtocolStack layers;
  private final Replication replication;
  private final StoreChecks store;
  private final Peers peers;
  private final RegisterMessages register;
  private final SettingsAgreement settings;
  private final StatusParts health;
  private final MemberChanges members;
  private final PluginHost plugins;
  private final LinkWatch links;
  private final Leadership leadership;
  private final Tenure tenure;
  private final NodeState state;
  private final SnapshotSupply supply;
  private final Rebuild rebuild;
  private final StatusReport report;
  private final MessageCheck check;
  private final OwnSpace space;
  private final Optional<Activity> activity;

  /** Connects the parts; nothing else happens before {@link #recover} and {@link #start}. */
  public NodeCore(ProtocolStack selected, Surroundings around) {
    NodeContext context = selected.context();
    FailureDetector detector = FailureDetector.of(context, selected.broadcast());
    CommonElection election = new CommonElection(context, selected.election(), detector, questions);
    layers = LayerPlugins.seenWith(selected, context, election);
    plugins = PluginHost.of(context);
    links = LinkWatch.ofNode(context);
    replication = new Replication(layers, detector, around, questions, plugins);
    Replica replica = replication.replica();
    store = new StoreChecks(layers, replica, replication.digests(), events, around.passives(),
        around.equalAtFounders(), around.network(), this::onStoreChecked);
    peers = Peers.of(
        layers, detector, around.network(), around.space(), around.passives(), questions,
        id -> around.inHost().map(in -> in.host().diskOf(id)).orElse(MemberFacts.Disk.GOOD));
    register = new RegisterMessages(layers, store, peers, around.passives());
    settings = new SettingsAgreement(
        layers, election, replication.formats(), store, detector, around.settings());
    health = new StatusParts(layers, replica, replication.checks(), store, peers, settings,
        around.passives(), around.inHost().isPresent());
    leadership = new Leadership(layers, plugins, peers, health.members(), replica.reports(),
        () -> store.status() instanceof StoreStatus.Voting, questions::isBusy, settings.rules());
    members = new MemberChanges(layers, replication, peers, store, settings, health, events,
        new NodeServices(health.members(), leadership, replication.checks(),
            id -> around.passives().failure(id).or(() -> peers.connected().incompatibility(id))));
    tenure = new Tenure(layers, detector, replica.machine()::state);
    state = new NodeState(
        layers, replication, store, peers.eras(), plugins, settings, around.journal());
    supply = new SnapshotSupply(layers, replication, state.snapshots());
    rebuild = new Rebuild(layers, questions, detector, leadership, state::isRestoring);
    report = new StatusReport(layers, replica, replication.checks(), state.snapshots(),
        health, store, state::epoch);
    check = new MessageCheck(layers.context(), layers.configurations(), layers.quorums(),
        layers.acceptor(), layers.broadcast(), replica::format, replication::possibleLevel);
    space = around.space();
    activity = around.inHost().map(InHost::host).map(host -> {
      detector.records().vouchedBy(peer -> host.vouchesFor(peer) && !store.hasOtherLog(peer));
      store.knownDown(host::isDown);
      return new Activity(layers, replication, members, rebuild, health.diagnosis(), host);
    });
    connect();
    collect(health.diagnosis().concerns(), around);
  }

  /** Each layer reports to the one above it; the node handles what concerns all of them. */
  private void connect() {
    layers.acceptor().onEvent(events.to(named -> store.onNamed())); // a 1c names this store
    layers.register().onEvent(events.to(layers.consensus()::handle));
    layers.consensus().onEvent(events.to(layers.broadcast()::handle));
    layers.broadcast().onEvent(events.to(this::onBroadcastEvent));
    layers.election().onChange(events.to(this::onLeader));
  }

  /** The status shows the warnings in this order. */
  private void collect(Concerns concerns, Surroundings around) {
    concerns.warning(replication.checks()::warningOfStates, "the states are equal again", 0);
    concerns.warning(replication.checks()::warningOfResults, "no results are known to differ");
    concerns.warning(replication.checks()::warningOfOrders, "the orders are equal again", 0);
    concerns.behind(rebuild::problem);
    new PassiveFailures(layers.configurations(), around.passives()).reportTo(concerns);
    peers.absent().reportTo(concerns);
    concerns.warning(store::warning, "no stranger calls this node any more");
    around.concerns().accept(concerns);
    settings.reportTo(concerns);
    concerns.warning(peers.addresses()::warning, "the stored addresses are right again");
    concerns.warning(members.goal()::warning, "the members wait for no goal any more");
  }

  /** Replays one record of the journal, in order. */
  public void recover(DurableRecord record) {
    state.recover(record);
    events.dispatch(); // a long log is applied as it is read
  }

  /** All records are replayed: takes part, while the state machine restores and applies them. */
  public void start(boolean freshStore) {
    settings.checkStore();
    store.cluster().recovered();
    plugins.start(layers.context(), questions, state.snapshots()::applied);
    links.start(layers.context(), questions);
    InstanceId snapshot = state.replayed();
    long epoch = state.nextEpoch();
    members.start();
    startLog(snapshot);
    leadership.startElection(epoch);
    store.start(freshStore, epoch);
    settings.start();
    leadership.start();
    health.start();
    everySecond();
    Schedule.WATCH_NODE.repeat(layers.context().timers(), this::everySecond);
    events.dispatch();
    peers.notices().start(); // only after those events does a restarted store know its vote
  }

  private void startLog(InstanceId snapshot) {
    boolean ahead = layers.broadcast().decided().before(snapshot);
    layers.broadcast().start(snapshot);
    events.dispatch();
    replication.replica().start();
    replication.checks().start();
    replication.afterJournal(settings::restored);
    if (ahead) {
      // The node crashed after it received a snapshot and before the checkpoint. Without a new
      // checkpoint, there would be a gap in the journal before the next decisions.
      state.snapshots().installed();
    }
    layers.consensus().onBallotSeen(layers.acceptor().promised());
    replication.time().start();
    replication.upgrade().start();
  }

  @Override
  public void onMessage(NodeId from, Message message) {
    events.dispatch(); // the events that timers have caused
    boolean isLocal = !(message instanceof Labeled)
        && (from.equals(layers.context().self()) || peers.eras().isPassive(from));
    if (isLocal || store.cluster().admits(from, message)) {
      handle(from, Labeled.contentOf(message));
    }
  }

  private void handle(NodeId from, Message message) {
    if (accepts(from, message)) {
      replication.observe(from, message);
      route(from, message);
      events.dispatch();
    }
  }

  @Override
  public void onDown(NodeId peer) {
    replication.formats().onDown(peer);
    peers.alarms().onDown(peer);
    events.dispatch();
  }

  /** Whether the layers may handle the message. */
  private boolean accepts(NodeId from, Message message) {
    peers.detector().records().heard(from, message);
    if (!from.equals(layers.context().self())) {
      if (!check.accepts(from, message)) {
        return false;
      }
      layers.election().onHeartbeat(from);
    }
    return message instanceof StoreCheckMessage
        || !settings.blocks(from, message) && store.accepts(from, message);
  }

  private void route(NodeId from, Message message) {
    if (message instanceof Request m) {
      register.onRequest(from, m);
    } else if (message instanceof Reply m) {
      register.onReply(from, m);
      peers.detector().records().replied(from, m);
    } else if (message instanceof RelayedAccept m) {
      register.onRelayed(from, m);
    } else if (message instanceof BroadcastMessage.Decided m) {
      register.onDecided(from, m);
    } else if (message instanceof NodeProgress m) {
      onProgress(from, m);
    } else if (message instanceof BroadcastMessage m) {
      onCatchUp(from, m);
    } else if (message instanceof ReplicationMessage.SnapshotPending) {
      rebuild.observe(from, message);
    } else if (message instanceof Forward m) {
      replication.onForward(from, check.valid(from, m), peers.disks().isFull(), space);
    } else if (message instanceof LogFormat m) {
      onFormat(from, m);
    } else if (message instanceof SettingsMessage m) {
      settings.onMessage(from, m);
    } else if (message instanceof ReplicationMessage m) {
      replication.onMessage(from, m);
    } else if (message instanceof ElectionMessage m) {
      layers.election().onMessage(from, m);
    } else if (message instanceof StoreCheckMessage.CompareSettings m) {
      settings.onComparison(from, m);
    } else if (message instanceof StoreCheckMessage m) {
      store.onMessage(from, m).forEach(waited -> handle(from, waited));
    } else if (message instanceof ReconfigMessage m) {
      members.onMessage(from, m);
    } else if (message instanceof PluginMessage m) {
      plugins.onMessage(from, m);
    } else if (message instanceof LinkMessage m) {
      links.onMessage(from, m);
    } else if (message instanceof AbdMessage) {
      layers.context().log().info(from + " keeps registers (synod.variant = abd) while this node"
          + " keeps a log: its messages are ignored; give it a cluster of its own");
    } else {
      throw Invariant.broken("message %s of %s is of no known kind", message, from);
    }
  }

  private void onProgress(NodeId from, NodeProgress progress) {
    layers.broadcast().onMessage(from, progress);
    members.onProgress();
    register.onProgress();
    store.heard(from, progress);
    peers.notices().onReportOf(from);
  }

  private void onCatchUp(NodeId from, BroadcastMessage message) {
    rebuild.observe(from, message);
    if (message instanceof BroadcastMessage.Decisions all) {
      peers.disks().fitting(all).ifPresent(some -> layers.broadcast().onMessage(from, some));
    } else if (supply.admits(from, message)) {
      layers.broadcast().onMessage(from, message);
    }
  }

  private void onFormat(NodeId from, LogFormat format) {
    replication.upgrade().onMessage(from, format);
    plugins.formatKnown(from);
    settings.onFormat(from, format.version());
  }

  void onBroadcastEvent(BroadcastEvent event) {
    if (event instanceof Delivered e) {
      state.beforeApply(e.value());
      replication.deliver(e.instance(), e.value());
      state.afterDelivery();
      store.delivered(e.instance(), e.value());
    } else if (event instanceof SnapshotInstalled e) {
      state.install(e.last(), members::afterRestore);
      layers.broadcast().snapshotRestored();
      rebuild.installed(e.last());
    } else if (event instanceof ReadIndexAnswered e) {
      e.receiver().accept(e.index());
    } else if (event instanceof ConfigurationActivated e) {
      members.onActivated(e);
      events.afterwards(layers.consensus()::resume); // this node may no longer lead
    } else if (event instanceof AcceptorsNeeded e) {
      peers.eras().contactForPhase1(e.configuration());
    } else {
      layers.election().onDeposed();
    }
  }

  private void onStoreChecked() {
    members.reviewRefusal();
    leadership.reviewCandidacy();
  }

  private void onLeader(Optional<NodeId> leader) {
    boolean self = leader.equals(Optional.of(layers.context().self()));
    leader.ifPresent(peers.connected()::leads);
    leader.ifPresentOrElse(leadership::onLeader, leadership::onNoLeader);
    replication.time().leader(self);
    layers.broadcast().lead(self);
    store.serve();
  }

  private void everySecond() {
    store.cluster().check();
    settings.check();
    replication.checks().check();
    replication.roundTrips().ifPresent(PeerRoundTrips::tell);
    supply.check();
    health.diagnosis().check();
    members.reviewRefusal();
    peers.addresses().check();
    peers.connected().check(store.isFounding());
    if (peers.connected().lacksLeader()) {
      peers.eras().askMaster(events.to(members::onActivated));
    }
    health.members().check();
    leadership.check();
    peers.disks().check();
    state.check();
    members.automatic().check();
  }

  /** The broadcast proposes once in a turn. The comments say what must be before or after that. */
  @Override
  public void endOfTurn() {
    // First what this turn has shown about the members: a suspension or a transfer depends on it.
    peers.alarms().endOfTurn();
    events.dispatch();
    health.members().endOfTurn();
    members.endOfTurn();
    if (peers.disks().update()) {
      leadership.check();
    }
    // The next steps add entries, which would otherwise wait for the next turn.
    tenure.endOfTurn();
    replication.endOfTurn();
    layers.broadcast().endOfTurn();
    if (layers.consensus().inFlight() == 0) { // only now does that mean that nothing waits
      replication.replica().proposesNothing();
    }
    // The next steps act on the log as this turn leaves it, in any order.
    state.snapshots().endOfTurn();
    register.endOfTurn();
    replication.time().endOfTurn();
    settings.endOfTurn();
    // The steps above may have decided values. The last two should see them.
    events.dispatch();
    store.cluster().endOfTurn();
    replication.consumers().endOfTurn();
  }

  /** Whether this node's own vote is known to be no write quorum in its present ballot. */
  public boolean needsVotesOfPeers() {
    return register.needsVotesOfPeers();
  }

  /** Accepts commands and reads. */
  public ReplicatedStateMachine machine() {
    return replication.replica();
  }

  /** Submits a command that takes effect only under the leadership with that fencing token. */
  public void submitAsLeader(long token, byte[] command, Consumer<Outcome> then) {
    Optional<Long> own = Optional.of(token);
    replication.replica().submitFenced(() -> tenure.token().equals(own), command, then);
  }

  /** Tells a host whether this node is idle; empty for a single node. */
  public Optional<Activity> activity() {
    return activity;
  }

  /** Whether this node's store has nothing of any cluster. */
  public boolean isEmpty() {
    return store.isEmpty();
  }

  /** Whether all peers have recorded the start of this node, and have told it their settings. */
  public boolean hasMetAllPeers() {
    return store.isConfirmedByAll() && settings.isComparedWithAll();
  }

  /**
   * Asks {@code StateMachine.beforeDeletion}, and calls one of the three consumers.
   *
   * @param then gets the result
   * @param failed gets a description of what the method has thrown
   * @param late gets the reason for a time-out
   */
  public void beforeDeletion(
      Consumer<Optional<byte[]>> then, Consumer<String> failed, Consumer<String> late) {
    replication.calls().ask(Call.of("beforeDeletion()",
        () -> Objects.requireNonNull(layers.machine().beforeDeletion(), "the result is null"), then)
        .until(replication.calls().requestDeadline()).onFailure(thrown -> {
          if (thrown instanceof MachineBusyException) {
            late.accept(thrown.getMessage());
          } else {
            failed.accept(UserCode.threw("beforeDeletion()", thrown));
          }
        }));
  }

  /** The limits of the replicas, and the comparison of their states. */
  public Replication replication() {
    return replication;
  }

  /** Replaces the state by that of a peer. */
  public Rebuild rebuild() {
    return rebuild;
  }

  /** Shows and finalizes an upgrade. */
  public UpgradeRequests upgrade() {
    return new UpgradeRequests(layers, replication, settings::setupOf);
  }

  /** Shows and changes the members. */
  public MemberChanges members() {
    return members;
  }

  /** Passes why that member should not be stopped now, or nothing if it may, within seconds. */
  public void whyNeeded(NodeId member, Consumer<Optional<String>> then) {
    new StopCheck(this, peers, health, member, then).run();
  }

  /** The leadership as the application sees it. */
  public Tenure tenure() {
    return tenure;
  }

  /** Passes leadership on. */
  public Leadership leadership() {
    return leadership;
  }

  /** The nodes that this one sends to. */
  public ConnectedPeers peers() {
    return peers.connected();
  }

  /** What the node reports about itself. */
  public StatusReport report() {
    return report;
  }

  public boolean isTakingSnapshot() {
    return state.snapshots().isRunning();
  }

  /** Takes a snapshot now; false if another one is running or decisions are held back. */
  public boolean snapshot(Snapshots.Writing then) {
    return state.snapshots().take(then);
  }

  NodeState state() {
    return state;
  }

  /** What lower parts ask of parts that are created after them. */
  private final class Questions implements Peers.Questions, Replication.Questions {
    @Override
    public boolean logHas(Feature feature) {
      return replication.formats().logHas(feature);
    }

    @Override
    public boolean peerReads(NodeId peer, Feature feature) {
      return feature == Feature.LINK_PROBES ? settings.readsLinkMessages(peer)
          : replication.formats().peerReads(peer, feature);
    }

    @Override
    public boolean peerLacks(NodeId peer, Feature feature) {
      return replication.formats().peerLacks(peer, feature);
    }

    @Override
    public Map<NodeId, Incarnation> seenStores() {
      return store.seenStores();
    }

    @Override
    public ReconfigMessage.Notice notice() {
      return members.notice();
    }

    @Override
    public boolean awaits(NodeId id) {
      return members.awaits(id) || store.cluster().answers(id);
    }

    @Override
    public Optional<String> whyStranger(NodeId id) {
      return store.strangers().about(id);
    }

    @Override
    public List<NodeId> joining() {
      return members.coordinator().wantedReplicas();
    }

    @Override
    public boolean hasLostStore(Member member) {
      return peers.eras().isWithoutVote(member);
    }

    boolean isBusy() {
      return members.coordinator().doing().isPresent() || links.isAnyBusy();
    }
  }

  /**
   * This node's layers. Their election also works while the members have different election
   * plugins.
   */
  public ProtocolStack layers() {
    return layers;
  }
}
