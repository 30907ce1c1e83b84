package io.synod.node.status;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.api.node.Divergence;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.finding.MemberText;
import io.synod.node.peers.AbsentProcesses;
import io.synod.node.peers.ConnectedPeers;
import io.synod.node.peers.MemberDisks;
import io.synod.node.peers.Notices;
import io.synod.node.peers.Peers;
import io.synod.node.settings.SettingsAgreement;
import io.synod.node.store.StoreChecks;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.LogHistory;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.fitness.ServingReplicas;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.Suspension;
import io.synod.replication.Replica;
import io.synod.replication.machine.MachineReports;
import io.synod.replication.verify.DivergenceChecks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What this node knows about the members: which of them answer, which have a vote, and what to do
 * about the others. Loop thread only.
 */
public final class MemberView implements MemberFacts.Source {
  /** A member has caught up if it lags by less. Under load no report is quite up to date. */
  private static final long LAG_NANOS = Durations.WATCH;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final ConfigurationRules rules;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  @SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
  private final ActiveConfiguration eras;
  private final StoreChecks store;
  private final ConnectedPeers peers;
  private final FailureDetector detector;
  private final MemberDisks disks;
  private final Notices notices;
  private final SettingsAgreement settings;
  private final DivergenceChecks checks;
  private final Replica replica;
  private final MachineReports machines;
  private final AbsentProcesses absent;
  private final PresentTolerance tolerance;
  private final LogHistory<InstanceId> history;

  MemberView(ProtocolStack layers, Peers peers, StoreChecks store, SettingsAgreement settings,
      DivergenceChecks checks, Replica replica) {
    this.context = layers.context();
    this.configurations = layers.configurations();
    this.quorums = layers.quorums();
    this.rules = settings.rules();
    this.election = layers.election();
    this.broadcast = layers.broadcast();
    this.checks = checks;
    this.replica = replica;
    this.machines = replica.reports();
    this.eras = peers.eras();
    this.store = store;
    this.peers = peers.connected();
    this.detector = peers.detector();
    this.disks = peers.disks();
    this.notices = peers.notices();
    this.settings = settings;
    this.tolerance = new PresentTolerance(rules);
    this.absent = peers.absent();
    this.history = new LogHistory<>(context.clock(), LAG_NANOS + MemberStatus.SILENT.toNanos());
  }

  public void endOfTurn() {
    history.add(broadcast.decided());
  }

  /** Called every second. Just after a start, this node has not heard anybody yet. */
  public void check() {
    if (detector.hasListened()) {
      // A missing vote is no outage: outages bar a member from the vote that would end them.
      active().members().forEach(member -> detector.records().checked(member.id(),
          Fitness.forQuorum(factsOf(member.id()).given(member.role())).isEmpty()));
    }
  }

  @Override
  public MemberFacts factsOf(NodeId id) {
    return facts(id, detector.isAlive(id) || isInReserve(id), Long.MAX_VALUE, machines.factOf(id));
  }

  @Override
  public MemberFacts factsSince(NodeId id, long nanosAgo) {
    return facts(id, detector.isAlive(id) && detector.hasAnsweredSince(id, nanosAgo), nanosAgo,
        eras.isPassive(id) ? MemberFacts.Machine.UNKNOWN
            : machines.factSince(id, nanosAgo, this::decidedAgo));
  }

  /** The replicas of the active era that can serve now. */
  public ServingReplicas serving() {
    return ServingReplicas.of(active(), this::factsOf);
  }

  private InstanceId decidedAgo(long nanos) {
    return history.ago(nanos).orElse(broadcast.decided());
  }

  private MemberFacts facts(
      NodeId id, boolean answers, long sinceNanos, MemberFacts.Machine machine) {
    Optional<Member> member = active().member(id);
    boolean isSelf = id.equals(context.self());
    boolean lacksVote = isSelf ? isWithoutVote() : member.filter(this::isWithoutVote).isPresent()
        || Suspension.of(active(), id) && notices.withoutVote(id);
    InstanceId due = decidedAgo(Math.min(sinceNanos, LAG_NANOS + detector.ageOfPosition(id)));
    MemberFacts.Log log = absent.isLeftBehind(id) ? MemberFacts.Log.LEFT_BEHIND
        : eras.decided(id).before(due) ? MemberFacts.Log.BEHIND : MemberFacts.Log.CAUGHT_UP;
    boolean knowsEra = isSelf || broadcast.progressOf(id)
        .filter(report -> report.active().compareTo(configurations.active()) >= 0).isPresent();
    return new MemberFacts(member.map(Member::role).orElse(Role.LEARNER), answers, lacksVote,
        disks.factOf(id), log, knowsEra, !isSelf && detector.keepsFailing(id),
        checks.isOutvoted(id), machine, false);
  }

  /** Whether this node is an acceptor or a proposer whose store may neither vote nor lead. */
  public boolean isWithoutVote() {
    return store.status().withoutVote().isPresent()
        && active().member(context.self()).filter(MemberView::needsKnownStore).isPresent();
  }

  /** Whether {@code other} may neither vote nor lead with its store, as far as this node knows. */
  public boolean isWithoutVote(Member other) {
    return needsKnownStore(other) && eras.isWithoutVote(other);
  }

  /** A proposer that has lost its store could use a ballot twice. */
  private static boolean needsKnownStore(Member member) {
    return member.role().votes() || member.role().leads();
  }

  /** Whether this replica may be the only one with its state. */
  boolean knowsDifference() {
    return checks.divergence() != Divergence.NONE;
  }

  public Configuration active() {
    return configurations.activeConfiguration();
  }

  /** Why this node cannot talk to some of the {@code silent} members, although they run. */
  List<String> mismatches(Collection<NodeId> silent) {
    return silent.stream().flatMap(id -> mismatchOf(id).stream()).toList();
  }

  Optional<String> mismatchOf(NodeId id) {
    return peers.incompatibility(id);
  }

  /** What to do about members that do not answer. */
  String advice(Collection<NodeId> silent) {
    List<String> mismatches = mismatches(silent);
    if (!mismatches.isEmpty()) {
      return String.join(". ", mismatches) + ".";
    }
    List<NodeId> stores = silent.stream()
        .filter(id -> active().member(id).filter(member -> !member.isProcess()).isPresent())
        .toList();
    List<NodeId> processes = silent.stream().filter(id -> !stores.contains(id)).toList();
    String start = processes.isEmpty() ? "" : "Start " + MemberText.names(processes)
        + ", or repair the network between the nodes. ";
    String look = "The log says why this node cannot use " + MemberText.names(stores) + ".";
    return stores.isEmpty() ? start.strip() : start + look;
  }

  /**
   * This node once it has finished phase 1. Or another one that is elected and heard, unless it
   * refuses entries, as it does in phase 1.
   */
  public Optional<NodeId> leaderInOffice() {
    return broadcast.leading() ? Optional.of(context.self())
        : election.leader().filter(id -> !id.equals(context.self()) && detector.hears(id)
            && !replica.isRefusedBy(id));
  }

  /** Whether the acceptors that vote now suffice for the leader in office, or for a new one. */
  boolean hasQuorum(Configuration active) {
    return isQuorum(active, MemberStatus::isVoting) || irreplaceableLeader(active).isPresent();
  }

  /** The leader in office, if it can go on, but no new leader could be elected. */
  public Optional<NodeId> irreplaceableLeader(Configuration active) {
    Set<NodeId> missing = notVoting(active);
    return leaderInOffice()
        .filter(id -> !missing.isEmpty() && rules.tolerance(active).dependsOn(id, missing));
  }

  /** The acceptors that do not answer, or have no vote. */
  Set<NodeId> notVoting(Configuration active) {
    Set<NodeId> missing = new TreeSet<>(active.acceptors());
    missing.removeIf(id -> statusOf(id).isVoting());
    return missing;
  }

  /** The silent members that may lead; empty if a leader can be elected without them. */
  List<NodeId> missingElectors(Configuration active) {
    Set<NodeId> silent = new TreeSet<>(active.ids());
    silent.removeIf(id -> !active.mayLead(id) || statusOf(id).isHeard());
    return rules.tolerance(active).decidesWithout(silent) ? List.of() : List.copyOf(silent);
  }

  /** Whether the acceptors that match {@code wanted} would suffice for a new leader. */
  boolean isQuorum(Configuration active, Predicate<MemberStatus> wanted) {
    QuorumSystem system = quorums.apply(active);
    Set<NodeId> acceptors = new TreeSet<>(active.acceptors());
    acceptors.removeIf(id -> !wanted.test(statusOf(id)));
    return QuorumSystem.hasBothQuorums(system, acceptors);
  }

  /** The missing acceptors, with the reasons. The script for Kubernetes knows the first words. */
  String missing(Configuration active) {
    List<String> all = new ArrayList<>();
    Set<NodeId> silent = notVoting(active);
    for (NodeId id : silent) {
      all.add(id + " (" + why(active.member(id).orElseThrow(), statusOf(id)) + ")");
    }
    return "these acceptors are missing: " + String.join(", ", all) + ". " + advice(silent);
  }

  private String why(Member member, MemberStatus status) {
    if (status.isHeard() && broadcast.decided().equals(InstanceId.NONE)) {
      return "its store is new and must first meet the other initial members";
    } else if (status.isHeard()) {
      return "its store has no vote: '" + MemberText.replaceByItself(member) + "' gives it one";
    }
    return status.silence().map(silence -> "no message for " + silence.toSeconds() + " s")
        .orElse("no message since this node started");
  }

  /** The state of another node as far as this one knows it, or of this node. */
  public MemberStatus statusOf(NodeId id) {
    boolean votes = votes(id);
    if (id.equals(context.self())) {
      return new MemberStatus(id, Optional.of(context.incarnation()),
          Optional.of(broadcast.decided()), Optional.of(configurations.active()),
          Optional.of(Duration.ZERO), votes, false, disks.of(id),
          false, settings.setupOf(id));
    }
    Optional<NodeProgress> report = broadcast.progressOf(id);
    Optional<Duration> silence = detector.silence(id);
    return new MemberStatus(id, report.map(NodeProgress::incarnation),
        report.map(NodeProgress::decided), report.map(NodeProgress::active), silence, votes,
        isInReserve(id), disks.of(id), votes && store.isConfirmedBy(id), settings.setupOf(id));
  }

  /** Whether the store of that node has a vote in the active configuration. */
  public boolean votes(NodeId id) {
    return active().member(id).filter(member -> member.role().votes()
        && (id.equals(context.self()) ? store.status().withoutVote().isEmpty()
            : !eras.isWithoutVote(member)))
        .isPresent();
  }

  /** Whether this node and the other one exchange no messages now, because one is an auxiliary. */
  private boolean isInReserve(NodeId id) {
    Configuration active = active();
    boolean process = active.member(id).filter(Member::isProcess).isPresent();
    return active.isAuxiliary(context.self()) || process && active.isAuxiliary(id)
        && !(active.mayLead(context.self()) && detector.hasMissedCheck(id))
        && !hasFallenSilentWithoutVote(id)
        && active.acceptors().stream().filter(main -> !active.isAuxiliary(main))
            .allMatch(detector::isAlive);
  }

  /**
   * The notice that {@code id} has no vote lapses. That is no sign of a vote if nothing else has
   * come from it either.
   */
  private boolean hasFallenSilentWithoutVote(NodeId id) {
    return !notices.withoutVote(id) && notices.lastSaidWithoutVote(id)
        .filter(age -> !detector.hasReportedSince(id, age - 1)).isPresent();
  }

  /** The state of all members, of the pending change and of the nodes in {@code concerned}. */
  public MembershipStatus status(Optional<String> change, Set<NodeId> concerned,
      SortedMap<NodeId, SortedMap<NodeId, Duration>> roundTrips) {
    KnownConfigurations known = configurations.eras();
    // An auxiliary hears of active eras, but has no log that decides them.
    Era decided = Era.max(known.latestDecided(), known.active());
    Optional<Configuration> pending = decided.compareTo(known.active()) > 0
        ? configurations.known(decided) : Optional.empty();
    TreeSet<NodeId> ids = new TreeSet<>(active().ids());
    pending.ifPresent(p -> ids.addAll(p.ids()));
    ids.addAll(concerned);
    ids.add(context.self());
    List<MemberStatus> all = ids.stream().map(this::statusOf).toList();
    return new MembershipStatus(known.active(), active(), decided, pending, change, all,
        active().learners().contains(context.self())
            ? Optional.of(tolerance.of(active(), pending, all, this, leaderInOffice()))
            : Optional.empty(), roundTrips,
        configurations.decidedByLog(active()) ? Authority.LOG : Authority.MASTER);
  }
}
