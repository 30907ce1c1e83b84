package io.synod.node;

import io.synod.api.event.ConfigurationActivated;
import io.synod.api.event.LayerEventQueue;
import io.synod.api.format.Formats;
import io.synod.api.membership.Cancellation;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.ReconfigMessage.PendingChange;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.node.peers.Peers;
import io.synod.node.settings.SettingsAgreement;
import io.synod.node.status.Diagnosis;
import io.synod.node.status.MemberView;
import io.synod.node.status.PeerRoundTrips;
import io.synod.node.status.StatusParts;
import io.synod.node.store.StoreChecks;
import io.synod.node.store.StoreStatus;
import io.synod.peers.fitness.ReplicaComparison;
import io.synod.reconfig.automatic.AutomaticReconfigurer;
import io.synod.reconfig.change.MemberInspection;
import io.synod.reconfig.change.NodeServices;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.reconfig.change.ReconfigurationCoordinator;
import io.synod.reconfig.change.ReconfigurationServer;
import io.synod.reconfig.rules.Suspension;
import io.synod.replication.Replica;
import io.synod.replication.apply.GoalUpdate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The changes of members at one node: it takes requests, runs them while it leads, and follows the
 * era that is active. Loop thread only.
 */
@SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
public final class MemberChanges {
  private final NodeContext context;
  private final Peers peers;
  private final StoreChecks store;
  private final SettingsAgreement settings;
  private final MemberView members;
  private final ReplicaComparison comparison;
  private final MemberInspection inspection;
  private final ReconfigurationCoordinator coordinator;
  private final ReconfigurationServer server;
  private final ReconfigurationClient client;
  private final AutomaticReconfigurer automatic;
  private final GoalRequests goal;
  private final Replica replica;
  private final Diagnosis diagnosis;
  private final Optional<PeerRoundTrips> roundTrips;
  private boolean hasNewReports;

  MemberChanges(ProtocolStack layers, Replication replication, Peers peers, StoreChecks store,
      SettingsAgreement settings, StatusParts health, LayerEventQueue events, NodeServices node) {
    this.context = layers.context();
    this.peers = peers;
    this.store = store;
    this.settings = settings;
    this.members = health.members();
    this.replica = replication.replica();
    this.diagnosis = health.diagnosis();
    this.roundTrips = replication.roundTrips();
    this.comparison = node.comparison();
    Formats formats = replication.formats();
    this.inspection = new MemberInspection(context, settings.rules(), peers.eras(), formats);
    this.coordinator = new ReconfigurationCoordinator(
        context, layers, peers.eras(), inspection, node, formats);
    this.client =
        new ReconfigurationClient(context, layers.configurations(), layers.election(),
            layers.broadcast(), peers.eras(), health.diagnosis()::problem);
    GoalUpdate goals = replication.replica().goal();
    this.automatic = new AutomaticReconfigurer(
        context, layers, peers.eras(), coordinator, members,
        // A state machine that lags may have yet to apply a later goal.
        () -> replication.replica().reports().lags(context.self())
            ? MemberGoal.NONE : goals.stored());
    this.goal = new GoalRequests(layers, goals, members, settings.rules(), automatic);
    this.server = new ReconfigurationServer(context, layers.configurations(), layers.broadcast(),
        coordinator, goal::objection, formats, peers.notices()::changes);
    client.onEvent(events.to(changed -> peers.notices().tell()));
  }

  void start() {
    peers.eras().start();
    store.members(members.active());
    afterRestore();
  }

  /** A node outside of its cluster would answer no request, so its callers must not wait. */
  void reviewRefusal() {
    replica.refuse(store.strangers().problem().or(diagnosis::removal));
  }

  /** A snapshot may have shown a later era. */
  void afterRestore() {
    peers.eras().afterRestore().ifPresent(this::onActivated);
  }

  /** A new configuration is active. The own ballot, the log, a peer or a snapshot shows this. */
  void onActivated(ConfigurationActivated event) {
    peers.eras().activated(event.era(), event.configuration());
    context.effects().afterSync(coordinator::onProgress);
    // Before the election's messages, or peers would elect another leader of the previous era.
    peers.eras().announce(event.era(), event.configuration());
    store.members(event.configuration());
    reviewRefusal();
    if (Suspension.of(event.configuration(), context.self())) {
      peers.notices().tell();
    }
    settings.check();
    automatic.check();
  }

  /**
   * A peer has reported its progress. One that was slow answers thousands of requests at once, and
   * checking a change after each would keep the leader from sending heartbeats.
   */
  void onProgress() {
    hasNewReports = true;
  }

  void endOfTurn() {
    if (hasNewReports) {
      hasNewReports = false;
      coordinator.onProgress();
    }
    automatic.endOfTurn();
  }

  void onMessage(NodeId from, ReconfigMessage message) {
    if (message instanceof ReconfigMessage.ConfigurationActive m) {
      if (m.era().equals(Era.ZERO) && store.takesFounders(m.configuration())) {
        peers.eras().takeFounders(m.configuration()).ifPresent(this::onActivated);
      }
      peers.eras().onMessage(from, m).ifPresent(this::onActivated);
      settings.onAskedBy(from);
      if (automatic.maySuspendThisNode()) {
        peers.notices().onAskedBy(from);
      }
    } else if (message instanceof ReconfigMessage.RequestReconfiguration m) {
      if (m.expected().compareTo(coordinator.eras().active()) < 0) {
        peers.eras().ask(from); // an auxiliary may have missed the era, and could not build on it
      }
      server.onRequest(from, m);
    } else if (message instanceof ReconfigMessage.ReconfigurationProgress m) {
      client.onProgress(from, m);
    } else if (message instanceof ReconfigMessage.ChangeSignal m) {
      server.onSignal(from, m);
      client.onSignal(from, m);
    } else if (message instanceof ReconfigMessage.InspectMaster m) {
      coordinator.inspection().onQuestion(from, m);
    } else if (message instanceof ReconfigMessage.MasterInspected m) {
      coordinator.inspection().onAnswer(from, m);
    } else if (message instanceof ReconfigMessage.InspectConfiguration m) {
      inspection.onQuestion(from, m);
    } else if (message instanceof ReconfigMessage.ConfigurationInspected m) {
      inspection.onAnswer(from, m);
    } else if (message instanceof ReconfigMessage.Notice m) {
      peers.notices().onNotice(from, m);
      peers.disks().check();
    }
  }

  /** What this node tells the others about itself. */
  ReconfigMessage.Notice notice() {
    // A suspended member must not get its vote back while the check after its restart lasts.
    boolean unchecked = store.status() instanceof StoreStatus.Barred
        && Suspension.of(members.active(), context.self());
    return new ReconfigMessage.Notice(members.isWithoutVote() || unchecked,
        peers.disks().of(context.self()), client.pending());
  }

  /** Whether a change waits for an answer of that node. */
  boolean awaits(NodeId id) {
    return client.awaitsOutcomeFrom(id)
        || coordinator.awaitsReports() && peers.eras().contacts(id);
  }

  /** Changes the members without a request. */
  public AutomaticReconfigurer automatic() {
    return automatic;
  }

  /** Sets and shows the goal. */
  public GoalRequests goal() {
    return goal;
  }

  /** Runs changes while this node leads. */
  public ReconfigurationCoordinator coordinator() {
    return coordinator;
  }

  /**
   * Passes the objections to {@code wanted} of other changes, the goal, the replicas and the
   * configuration master.
   */
  public void objections(Configuration wanted, Consumer<List<String>> then) {
    List<NodeId> newcomers = wanted.ids().stream()
        .filter(id -> wanted.mayLead(id) && !members.active().mayLead(id)).toList();
    inspection.check(members.active(), wanted, ofMembers -> coordinator.inspection().check(wanted,
        ofMaster -> confirmLeader(ofQuorum -> then.accept(Stream.of(unfinished(wanted).stream(),
            ofQuorum.stream(), goal.objection(wanted).stream(),
            comparison.objection(wanted, newcomers).stream(), ofMembers.stream(), ofMaster.stream())
            .flatMap(each -> each).toList()))));
  }

  /** No rule says whether a consensus plugin needs the missing read quorum, so this tries it. */
  private void confirmLeader(Consumer<Optional<String>> then) {
    if (members.irreplaceableLeader(members.active()).equals(Optional.of(context.self()))) {
      server.confirm(then);
    } else {
      then.accept(Optional.empty());
    }
  }

  /** Only the leader knows whether a change may replace an era that is not active. */
  private Optional<String> unfinished(Configuration wanted) {
    if (members.leaderInOffice().equals(Optional.of(context.self()))) {
      return coordinator.objection(wanted);
    }
    MembershipStatus status = status();
    return status.change().or(() -> status.pending().map(any -> "era " + status.latestDecided()
            + " is not active yet; a plan at the leader says whether this change may replace it"))
        .map(what -> "another change is not finished: " + what);
  }

  /** Accepts changes at any node. */
  public ReconfigurationClient client() {
    return client;
  }

  /** The members and a pending change, as far as this node knows. */
  public MembershipStatus status() {
    Optional<String> change = Stream.concat(
            client.pending().stream().map(PendingChange::what),
            peers.notices().changes().stream()
                .map(other -> other.change().what() + " (requested at " + other.asked() + ")"))
        .findFirst().or(coordinator::doing);
    return members.status(change, coordinator.concerned(),
        roundTrips.map(PeerRoundTrips::all).orElse(Collections.emptySortedMap()));
  }

  /** Whether the store of that node has a vote in the active configuration. */
  public boolean votes(NodeId id) {
    return members.votes(id);
  }

  /** Whether that other member must be replaced by itself before it can vote or lead. */
  public boolean isWithoutVote(Member other) {
    return members.isWithoutVote(other);
  }

  /** Cancels all pending changes of all nodes, as far as this node knows them. */
  public void cancel(Consumer<Cancellation> then) {
    client.cancel(peers.notices().changes(), then);
  }
}
