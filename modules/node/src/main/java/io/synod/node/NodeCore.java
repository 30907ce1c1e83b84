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
import io.synod.api.membership.Cancellation;
import io.synod.api.membership.DiskState;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.message.AbdMessage;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.message.PluginMessage;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.ReconfigMessage.PendingChange;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.api.transport.PeerAddress;
import io.synod.node.finding.Concerns;
import io.synod.node.leader.CommonElection;
import io.synod.node.leader.PreferredLeader;
import io.synod.node.leader.Succession;
import io.synod.node.peers.ConnectedPeers;
import io.synod.node.peers.MemberDisks;
import io.synod.node.peers.Notices;
import io.synod.node.plugin.PluginHost;
import io.synod.node.settings.NodeSettings;
import io.synod.node.settings.PeerSettings;
import io.synod.node.settings.SettingsAgreement;
import io.synod.node.status.Diagnosis;
import io.synod.node.status.MasterWatch;
import io.synod.node.status.MemberView;
import io.synod.node.status.PassiveFailures;
import io.synod.node.status.StallCauses;
import io.synod.node.status.StatusReport;
import io.synod.node.store.StoreChecks;
import io.synod.node.time.LogTime;
import io.synod.reconfig.automatic.AutomaticReconfigurer;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.reconfig.change.PlanInput;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.reconfig.change.ReconfigurationCoordinator;
import io.synod.reconfig.change.ReconfigurationServer;
import io.synod.reconfig.change.Suspension;
import io.synod.replication.Replica;
import io.synod.replication.SnapshotPolicy;
import io.synod.replication.apply.LimitsUpdate;
import io.synod.replication.log.LogDigests;
import io.synod.replication.log.LogFormatUpgrade;
import io.synod.replication.verify.StateVerifier;
import io.synod.retransmission.LinkWatch;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One node without threads, clocks or I/O: passes each message to its layer, recovers and takes
 * snapshots. The runtime or the simulator calls it, always on the loop.
 */
public final class NodeCore implements MessageHandler {
  private static final long WATCH_NANOS = Duration.ofSeconds(1).toNanos();

  private final LayerEventQueue events = new LayerEventQueue();
  private final ProtocolStack layers;
  private final NodeContext context;
  private final Replica replica;
  private final StateVerifier verifier;
  private final LogDigests digests = new LogDigests();
  private final StoreChecks store;
  private final FollowerVoteCounter votes;
  private final ActiveConfiguration tracker;
  private final ReconfigurationCoordinator reconfiguration;
  private final ReconfigurationClient reconfigurationClient;
  private final ReconfigurationServer reconfigurationServer;
  private final Notices notices;
  private final MemberView members;
  private final StallCauses stallCauses;
  private final Diagnosis diagnosis;
  private final StatusReport report;
  private final ConnectedPeers peers;
  private final MemberDisks disks;
  private final AutomaticReconfigurer automaticReconfigurer;
  private final NodeState state;
  private final SnapshotPolicy policy;
  private final AuxiliaryVotes auxiliaryVotes;
  private final DurablePrefix durablePrefix;
  private final LogTime time;
  private final MessageCheck check;
  private final LogFormatUpgrade formats;
  private final PluginHost plugins;
  private final PreferredLeader preferred;
  private final SettingsAgreement settings;
  private final LinkWatch links;

  /** Connects the layers; nothing else happens before {@link #start}. */
  public NodeCore(ProtocolStack selected) {
    this(selected, new CommonElection(selected.context(), selected.election()));
  }

  private NodeCore(ProtocolStack selected, CommonElection election) {
    this.layers = election.replaces(selected);
    this.context = layers.context();
    this.replica = new Replica(
        context, layers.broadcast(), layers.machine(), this::logMillis,
        layers.configurations()::learners);
    this.verifier = replica.verifier(layers.machine(), layers.snapshots());
    this.formats = new LogFormatUpgrade(context, layers.configurations()::eras,
        layers.broadcast(), replica::format, LogFormatUpgrade.SUPPORTED);
    this.time = new LogTime(context, layers, replica::timeMillis);
    this.store = new StoreChecks(layers, replica, digests, events);
    this.votes = new FollowerVoteCounter(
        context.self(), layers.acceptor()::currentBallot, layers.broadcast(), layers.quorums());
    this.notices =
        new Notices(context, this::notice, layers.configurations()::activeConfiguration);
    this.tracker = new ActiveConfiguration(context, layers.configurations(), layers.broadcast(),
        store.admission()::seenStores, notices::withoutVote);
    this.reconfiguration = new ReconfigurationCoordinator(context, layers, tracker);
    reconfiguration.inspection().formats(() -> formats.logHas(3), id -> formats.peerReads(id, 3));
    this.reconfigurationServer = new ReconfigurationServer(context, layers, reconfiguration);
    this.peers = new ConnectedPeers(context, layers, tracker);
    this.disks = new MemberDisks(context, layers, notices, peers);
    this.settings = new SettingsAgreement(layers, election, formats, store, peers);
    this.members = new MemberView(layers, tracker, store, peers, disks, settings);
    this.stallCauses = new StallCauses(layers, members, replica::applied);
    this.diagnosis = new Diagnosis(layers, replica, store, peers, members, disks, stallCauses);
    this.reconfigurationClient =
        new ReconfigurationClient(context, layers, tracker, diagnosis::problem);
    this.automaticReconfigurer =
        new AutomaticReconfigurer(context, layers, tracker, reconfiguration);
    this.plugins = PluginHost.of(context);
    this.links = LinkWatch.of(context);
    this.preferred = new PreferredLeader(layers, plugins, peers,
        () -> store.mayLead() && disks.of(context.self()) == DiskState.GOOD,
        () -> reconfiguration.doing().isPresent() || links.isAnyBusy());
    this.state = new NodeState(layers, replica, digests, store, time, tracker, plugins, settings);
    this.policy = new SnapshotPolicy(context, layers.snapshots(), state);
    this.auxiliaryVotes = new AuxiliaryVotes(layers, tracker, policy);
    this.report = new StatusReport(layers, replica, policy, diagnosis);
    this.durablePrefix = new DurablePrefix(context, layers, tracker);
    this.check = new MessageCheck(layers, replica::format);
    diagnosis.concerns().warning(verifier::warning, "the states are equal again", 0);
    time.lostStores(tracker::isWithoutVote);
    layers.broadcast().timeFrom(time);
    layers.broadcast().keepLogWhile(replica::waitsForSkip);
    layers.broadcast().limitUndecided(
        () -> Math.min(layers.register().room(), durablePrefix.passives().room()));
    connect();
  }

  /** Each layer reports to the one above it; the node handles what concerns all of them. */
  private void connect() {
    layers.acceptor().onEvent(events.to(named -> store.mayVote())); // a 1c names this store
    layers.register().onEvent(events.to(layers.consensus()::handle));
    layers.consensus().onEvent(events.to(layers.broadcast()::handle));
    layers.broadcast().onEvent(events.to(this::onBroadcastEvent));
    layers.election().onChange(events.to(this::onLeader));
    peers.awaited(id -> reconfigurationClient.awaitsOutcomeFrom(id)
        || reconfiguration.awaitsReports() && tracker.contacts(id));
    replica.joining(reconfiguration::wantedReplicas);
    replica.holdFirstReadsWhile(time::isMissingInLog);
    reconfigurationClient.onEvent(events.to(changed -> notices.tell()));
  }

  void onBroadcastEvent(BroadcastEvent event) {
    if (event instanceof Delivered e) {
      state.restoreOnce();
      policy.applied(e.value().size());
      digests.add(e.instance(), e.value());
      replica.deliver(e.instance(), e.value());
    } else if (event instanceof SnapshotInstalled e) {
      install(e.last());
      layers.broadcast().snapshotRestored();
    } else if (event instanceof ReadIndexAnswered e) {
      e.receiver().accept(e.index());
    } else if (event instanceof ConfigurationActivated e) {
      onActivated(e);
      automaticReconfigurer.check();
      events.afterwards(layers.consensus()::resume); // this node may no longer lead
    } else if (event instanceof AcceptorsNeeded e) {
      tracker.contactForPhase1(e.configuration());
    } else {
      layers.election().onDeposed();
    }
  }

  /** A new configuration is active. The own ballot, the log, a peer or a snapshot shows this. */
  private void onActivated(ConfigurationActivated event) {
    tracker.activated(event.era(), event.configuration());
    context.effects().afterSync(reconfiguration::onProgress);
    store.members(event.configuration());
    if (Suspension.of(event.configuration(), context.self())) {
      notices.tell();
    }
    tracker.announce(event.era(), event.configuration());
    settings.check();
  }

  /** Replays one record of the journal, in order. */
  public void recover(DurableRecord record) {
    state.recover(record);
    events.dispatch(); // a long log is applied as it is read
  }

  /** All records are replayed: restores the newest snapshot, then takes part. */
  public void start(boolean freshStore) {
    settings.checkStore();
    plugins.start(context, peer -> formats.peerReads(peer, PluginHost.SINCE_FORMAT),
        policy::applied);
    links.start(context, this::readsLinkMessages);
    replica.awaitsReceiptsOf(this::readsLinkMessages);
    InstanceId snapshot = state.replayed();
    long epoch = state.nextEpoch();
    tracker.start();
    store.members(layers.configurations().activeConfiguration());
    tracker.afterRestore().ifPresent(this::onActivated);
    boolean ahead = layers.broadcast().decided().before(snapshot);
    layers.broadcast().start(snapshot);
    events.dispatch();
    replica.start();
    verifier.start();
    if (ahead) {
      // The node crashed after it received a snapshot and before the checkpoint. Without a new
      // checkpoint, there would be a gap in the journal before the next decisions.
      policy.installed();
    }
    layers.consensus().onBallotSeen(layers.acceptor().promised());
    time.start();
    formats.start();
    layers.election().eligible(false);
    layers.election().start(epoch);
    store.start(freshStore, epoch);
    settings.start();
    notices.start();
    preferred.start();
    new MasterWatch(layers, store, members).start(diagnosis.concerns());
    watch();
    events.dispatch();
  }

  /** Asks nothing, because the answer could wait behind a large message. */
  private boolean readsLinkMessages(NodeId peer) {
    return formats.logHas(PeerSettings.FORMAT) || settings.setupOf(peer).isPresent();
  }

  private void watch() {
    context.timers().after(WATCH_NANOS, this::watch);
    settings.check();
    diagnosis.check();
    peers.check();
    if (peers.lacksLeader()) {
      tracker.askMaster(events.to(this::onActivated));
    }
    disks.check();
    auxiliaryVotes.check();
    automaticReconfigurer.check();
  }

  private ReconfigMessage.Notice notice() {
    // A suspended member must not get its vote back while the check after its restart lasts.
    boolean unchecked = !store.mayAnswer() && Suspension.of(members.active(), context.self());
    return new ReconfigMessage.Notice(members.isWithoutVote() || unchecked,
        disks.of(context.self()), reconfigurationClient.pending());
  }

  @Override
  public void onMessage(NodeId from, Message message) {
    events.dispatch(); // of timers
    if (!accepts(from, message)) {
      return;
    }
    if (message instanceof Request request) {
      if (request instanceof Prepare prepare) {
        replica.tellSkipped(from, prepare.from());
      }
      if (store.mayAnswer()) {
        if (request instanceof Accept accept) {
          durablePrefix.beforeVotes(from, accept.ballot(), accept.first(), accept.decided());
        }
        layers.acceptor().onRequest(from, request);
        layers.consensus().onBallotSeen(layers.acceptor().promised());
        if (request instanceof Accept accept) {
          layers.broadcast().onDecisions(from, accept.ballot(), accept.decided());
        }
      }
    } else if (message instanceof Reply reply) {
      layers.register().onReply(from, reply);
      store.answered(from, reply);
      if (reply instanceof Accepted accepted) {
        votes.onAccepted(from, accepted);
        stallCauses.voted(from, accepted);
      }
    } else if (message instanceof BroadcastMessage m) {
      onBroadcast(from, m);
    } else if (message instanceof StoreCheckMessage.SettingsMessage m) {
      settings.onMessage(from, m);
    } else if (message instanceof ReplicationMessage m) {
      onReplication(from, m);
    } else if (message instanceof ElectionMessage m) {
      layers.election().onMessage(from, m);
    } else if (message instanceof StoreCheckMessage m) {
      store.onMessage(from, m).forEach(waited -> onMessage(from, waited));
    } else if (message instanceof ReconfigMessage m) {
      onReconfig(from, m);
    } else if (message instanceof PluginMessage m) {
      plugins.onMessage(from, m);
    } else if (message instanceof LinkMessage m) {
      links.onMessage(from, m);
    } else if (message instanceof AbdMessage) {
      context.log().info(from + " keeps registers (synod.variant = abd) while this node keeps a"
          + " log: its messages are ignored; give it a cluster of its own");
    } else {
      throw Invariant.broken("message %s of %s is of no known kind", message, from);
    }
    events.dispatch();
  }

  /** Whether the layers may handle the message. */
  private boolean accepts(NodeId from, Message message) {
    peers.heard(from);
    if (!from.equals(context.self())) {
      if (!check.accepts(from, message)) {
        return false;
      }
      layers.election().onHeartbeat(from);
      links.heard(from);
    }
    return message instanceof StoreCheckMessage
        || !settings.blocks(from, message) && store.accepts(from, message);
  }

  private void onBroadcast(NodeId from, BroadcastMessage message) {
    if (message instanceof FetchDecisions m) {
      replica.tellSkipped(from, m.from());
    } else if (message instanceof NodeProgress m) {
      replica.tellSkipped(from, m.decided().next());
    }
    layers.broadcast().onMessage(from, message);
    if (message instanceof NodeProgress) {
      reconfiguration.onProgress();
      durablePrefix.onProgress();
      store.heard(from);
    }
  }

  private void onReplication(NodeId from, ReplicationMessage message) {
    if (message instanceof ReplicationMessage.LogFormat m) {
      formats.onMessage(from, m);
      plugins.formatKnown(from);
      settings.onFormat(from, m.version());
    } else if (message instanceof ReplicationMessage.RequestTime m) {
      time.onRequest(from, m);
    } else if (message instanceof ReplicationMessage.TimeReply m) {
      time.onReply(from, m);
    } else if (message instanceof ReplicationMessage.RequestStateHash m) {
      verifier.onRequest(from, m);
    } else if (message instanceof ReplicationMessage.StateHash m) {
      verifier.onAnswer(from, m);
    } else if (message instanceof Forward m) {
      replica.onForward(from, check.valid(from, m), disks.isFull());
    } else {
      replica.onMessage(from, message);
    }
  }

  private void onReconfig(NodeId from, ReconfigMessage message) {
    if (message instanceof ReconfigMessage.ConfigurationActive m) {
      tracker.onMessage(from, m).ifPresent(this::onActivated);
      settings.onAskedBy(from);
      if (Suspension.mayHappenTo(members.active(), context.self())) {
        notices.onAskedBy(from);
      }
    } else if (message instanceof ReconfigMessage.RequestReconfiguration m) {
      reconfigurationServer.onRequest(from, m);
    } else if (message instanceof ReconfigMessage.ReconfigurationProgress m) {
      reconfigurationClient.onProgress(from, m);
    } else if (message instanceof ReconfigMessage.ChangeSignal m) {
      reconfigurationServer.onSignal(from, m);
      reconfigurationClient.onSignal(from, m);
    } else if (message instanceof ReconfigMessage.InspectMaster m) {
      reconfiguration.inspection().onQuestion(from, m);
    } else if (message instanceof ReconfigMessage.MasterInspected m) {
      reconfiguration.inspection().onAnswer(from, m);
    } else if (message instanceof ReconfigMessage.Notice m) {
      notices.onNotice(from, m);
      disks.check();
    }
  }

  private void onLeader(Optional<NodeId> leader) {
    leader.ifPresent(peers::leads);
    leader.ifPresent(preferred::onLeader);
    time.leader(leader.equals(Optional.of(context.self())));
    layers.broadcast().lead(leader.equals(Optional.of(context.self())));
    store.serve();
  }

  @Override
  public void endOfTurn() {
    events.dispatch();
    automaticReconfigurer.endOfTurn();
    disks.endOfTurn();
    formats.endOfTurn();
    replica.endOfTurn();
    layers.broadcast().endOfTurn();
    policy.endOfTurn();
    durablePrefix.endOfTurn();
    time.endOfTurn();
    settings.endOfTurn();
    events.dispatch();
  }

  /** The current log time, as this node estimates it. */
  private long logMillis() {
    return time.nowMillis();
  }

  /** Accepts commands and reads. */
  public ReplicatedStateMachine machine() {
    return replica;
  }

  private void install(InstanceId last) {
    layers.snapshots().restoreReceived(content -> {
      state.restore(content, last);
      Invariant.check(replica.applied().equals(last), "snapshot restored %s, expected %s",
          replica.applied(), last);
    });
    tracker.afterRestore().ifPresent(this::onActivated);
    policy.installed();
    context.log().info("caught up with a snapshot up to instance " + last);
  }

  NodeState state() {
    return state;
  }

  /** Runs changes of configuration while this node leads. */
  public ReconfigurationCoordinator reconfiguration() {
    return reconfiguration;
  }

  /** Accepts changes of configuration at any node. */
  public ReconfigurationClient membership() {
    return reconfigurationClient;
  }

  /**
   * The position of the command that the state machine is applying; for a thread that checks
   * whether it returns.
   */
  public Optional<String> applying() {
    return replica.applying();
  }

  /** The members and a pending change, as far as this node knows. */
  public MembershipStatus membershipStatus() {
    Optional<String> change = Stream.concat(
            reconfigurationClient.pending().stream().map(PendingChange::what),
            notices.changes().stream()
                .map(other -> other.change().what() + " (requested at " + other.asked() + ")"))
        .findFirst().or(reconfiguration::doing);
    return members.status(change, reconfiguration.concerned());
  }

  /** Cancels all pending changes of all nodes, as far as this node knows them. */
  public void cancelChanges(Consumer<Cancellation> then) {
    reconfigurationClient.cancel(notices.changes(), then);
  }

  /** The limits that all replicas apply. */
  public LimitsUpdate limits() {
    return replica.limits();
  }

  /** Compares the states of the replicas. */
  public StateVerifier verifier() {
    return verifier;
  }

  /** The data for a plan of a change. */
  public PlanInput planInput() {
    return report.planInput(membershipStatus());
  }

  /** Passes leadership on. */
  public Succession succession() {
    return new Succession(context.self(), layers.election(), preferred, tracker);
  }

  /** Sets the receiver of the nodes' addresses. Set once, before the start. */
  public void addressBook(Consumer<Map<NodeId, PeerAddress>> listener) {
    tracker.addressBook(listener);
  }

  /** The nodes that this one sends to and listens to. */
  public ConnectedPeers peers() {
    return peers;
  }

  /** The members that have no disk space for more commands. */
  public MemberDisks disks() {
    return disks;
  }

  /** Further settings that the first members must share, by key. Set once, before the start. */
  public void requireEqual(SortedMap<String, String> values) {
    store.requireEqual(values);
  }

  /** Adds a warning that the status shows as long as the node runs. Before the start. */
  public void warnWhileRunning(String text) {
    diagnosis.concerns().warning(() -> Optional.of(text), "");
  }

  /** A warning for the status only, because its source logs it. Set before the start. */
  public void warnInStatus(Supplier<Optional<String>> text, String subject) {
    diagnosis.concerns().warning(text, subject, Long.MAX_VALUE);
  }

  /** The settings that this node compares with its store and its peers. Set before the start. */
  public void settings(NodeSettings own) {
    settings.use(own, diagnosis.concerns());
  }

  /** The node that this one follows. */
  public Optional<NodeId> leader() {
    return layers.election().leader();
  }

  /** The fencing token of this node, if it leads and has applied what earlier leaders decided. */
  public Optional<Long> leaderToken() {
    return layers.broadcast().leadingSince().map(replica::leaderToken);
  }

  /** Sets the access to passive acceptors. Set once, before the start. */
  public void passives(PassiveAcceptors those) {
    tracker.passives(those);
    durablePrefix.passives(those);
    stallCauses.passives(those);
    store.passives(those);
    new PassiveFailures(layers.configurations(), those).reportTo(diagnosis.concerns());
  }

  /**
   * Why further commands should be rejected at once: none was decided for a whole request time-out.
   */
  public Optional<String> outage() {
    return diagnosis.outage();
  }

  /** For tests, which add problems, warnings and causes of their own. */
  Concerns concerns() {
    return diagnosis.concerns();
  }

  /** The current state of the node. */
  public NodeStatus status() {
    return report.status(state.epoch(), votes());
  }

  /** Whether the store of this node has a vote. */
  public boolean votes() {
    return store.mayLead();
  }

  /** Takes a snapshot now; false if another one is running or decisions are not applied yet. */
  public boolean snapshot(Snapshots.Writing then) {
    return policy.take(then);
  }
}
