package io.synod.node;

import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.replication.ReplicationSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Determines which members have a vote, and why this node has none or the service makes no
 * progress, as far as this node can tell. The status, the log and clients show the same answer. A
 * lasting problem is logged with what to do about it, and its end is logged too. Loop thread only.
 */
final class Diagnosis {
  /** Elections and restarts are shorter than this. */
  private static final long GRACE_NANOS = Duration.ofSeconds(4).toNanos();
  /** An election on busy machines is shorter than this. */
  private static final long ELECTION_NANOS = Duration.ofSeconds(30).toNanos();
  private static final long REMIND_NANOS = Duration.ofMinutes(10).toNanos();

  private final NodeContext context;
  private final ProtocolStack layers;
  private final ActiveConfiguration eras;
  private final StoreChecks store;
  private final ConnectedPeers peers;
  private final MemberDisks disks;
  private final LongSupplier waiting;
  private Optional<Problem> last = Optional.empty();
  private long since;
  private long loggedAt;
  private boolean logged;
  private InstanceId decided = InstanceId.NONE;
  /** The last time at which commands were decided, or at which they might have been. */
  private long workedAt;

  /** The kinds of problems. */
  private enum Kind {
    NOT_A_MEMBER(false, ""),
    REMOVED(true, ""),
    NEW_CLUSTER(true, "this node has its vote now: it has met the other initial members"),
    NO_VOTE(true, "this node has its vote"),
    LOGS_DIFFER(true, "a quorum has the same log again"),
    NO_LEADER(true, "there is a leader again"),
    NO_QUORUM(true, "a quorum answers again"),
    ONE_DISK(true, "new writes are on more than one disk again"),
    NO_AUXILIARY(true, "the auxiliaries answer again");

    private final boolean action;
    private final String over;

    Kind(boolean action, String over) {
      this.action = action;
      this.over = over;
    }
  }

  /** A problem that is logged if it lasts for {@code timeout}. */
  private record Problem(Kind kind, String text, long timeout) {
    Problem(Kind kind, String text) {
      this(kind, text, GRACE_NANOS);
    }
  }

  private static final Set<Kind> WARNINGS = EnumSet.of(Kind.ONE_DISK, Kind.NO_AUXILIARY);

  /** {@code waiting} counts the commands of callers at this node that are not decided yet. */
  Diagnosis(
      NodeContext context, ProtocolStack layers, ActiveConfiguration eras, StoreChecks store,
      ConnectedPeers peers, MemberDisks disks, LongSupplier waiting) {
    this.context = context;
    this.layers = layers;
    this.eras = eras;
    this.store = store;
    this.peers = peers;
    this.disks = disks;
    this.waiting = waiting;
    this.workedAt = context.clock().nanos();
  }

  /** Logs a new or lasting problem; called every second. */
  void check() {
    long now = context.clock().nanos();
    Optional<Problem> found = find();
    if (!found.map(Problem::kind).equals(last.map(Problem::kind))) {
      last.filter(was -> logged && found.isEmpty() && !was.kind().over.isEmpty())
          .ifPresent(was -> context.log().info(was.kind().over));
      since = now;
      logged = false;
    }
    last = found;
    if (mayWork()) {
      workedAt = now;
    }
    found.filter(problem -> logged ? now - loggedAt >= REMIND_NANOS
        : now - since >= problem.timeout()).ifPresent(this::log);
  }

  private void log(Problem problem) {
    logged = true;
    loggedAt = context.clock().nanos();
    if (problem.kind().action) {
      context.log().warn(problem.text());
    } else {
      context.log().info(problem.text());
    }
  }

  /**
   * Whether commands were decided since the last call, or could be now. A leader without a quorum
   * is sure only while a command waits, because others may answer commands and nothing else.
   */
  private boolean mayWork() {
    InstanceId before = decided;
    decided = layers.broadcast().decided();
    boolean tried = !layers.broadcast().leading() || waiting.getAsLong() > 0;
    return !decided.equals(before) || !tried
        || last.filter(Diagnosis::isOutage).isEmpty();
  }

  private static boolean isOutage(Problem problem) {
    return problem.kind() == Kind.NO_LEADER || problem.kind() == Kind.NO_QUORUM;
  }

  /**
   * Why no command was decided for a whole request time-out; empty if one was. Then it is better to
   * reject further commands at once: the caller knows that they do not take effect.
   */
  Optional<String> outage() {
    return last.filter(Diagnosis::isOutage)
        .filter(problem -> context.clock().nanos() - workedAt >= Math.max(
            context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT), problem.timeout()))
        .map(Problem::text);
  }

  /** The current problem; empty if there is none. */
  Optional<String> problem() {
    return find().filter(found -> !WARNINGS.contains(found.kind())).map(Problem::text);
  }

  /** Whether the current problem is one of this node, so that the others may go on. */
  boolean isLocal() {
    return find().filter(found -> switch (found.kind()) {
      case NOT_A_MEMBER, REMOVED, NO_VOTE -> true;
      case NEW_CLUSTER -> !layers.broadcast().decided().equals(InstanceId.NONE);
      case NO_LEADER, NO_QUORUM -> !hasQuorum(active())
          && isQuorum(active(), status -> status.votes() && !status.isVoting());
      case LOGS_DIFFER, ONE_DISK, NO_AUXILIARY -> false;
    }).isPresent();
  }

  /** Why the next failure would do more harm than usual; empty if it would not. */
  Optional<String> warning() {
    return find().filter(found -> WARNINGS.contains(found.kind())).map(Problem::text);
  }

  private Optional<Problem> find() {
    Configuration active = active();
    Optional<Member> self = active.member(context.self());
    if (self.isEmpty()) {
      return Optional.of(notAMember(active));
    } else if (isWithoutVote()) {
      return Optional.of(withoutVote(self.get()));
    } else if (!store.waitsBecauseOf().isEmpty()) {
      return Optional.of(new Problem(Kind.LOGS_DIFFER, "the log of this node differs from those"
          + " of " + store.waitsBecauseOf() + ", and no quorum has the same log: this node serves"
          + " no requests until one has. Start the other members, or see 'Replicas that differ' in"
          + " docs/operations.md"));
    }
    if (active.isAuxiliary(context.self())) {
      return Optional.empty(); // while all others answer, it hears of no leader
    }
    Optional<NodeId> leader = layers.broadcast().leading()
        ? Optional.of(context.self()) : layers.election().leader();
    if (leader.isEmpty()) {
      return Optional.of(noLeader(active));
    } else if (leader.get().equals(context.self())) { // perhaps without promises yet
      return hasQuorum(active) ? risk(active) : Optional.of(new Problem(Kind.NO_QUORUM,
          "the leader is this node, but no quorum answers: " + missing(active)));
    }
    return peers.hears(leader.get()) ? risk(active) : Optional.of(new Problem(
        Kind.NO_LEADER, "the leader " + leader.get() + " does not answer. "
            + advice(List.of(leader.get()))));
  }

  private Problem noLeader(Configuration active) {
    Set<NodeId> awaited = store.awaitedAfterRestart();
    if (!hasQuorum(active)) {
      return new Problem(Kind.NO_LEADER, "no leader is known: " + missing(active));
    } else if (!awaited.isEmpty()) {
      return new Problem(Kind.NO_LEADER, "no leader is known: this node has restarted, and votes"
          + " when other nodes have confirmed that its store is not an old copy. "
          + advice(awaited));
    }
    return new Problem(Kind.NO_LEADER, "no leader is known, but a quorum answers, so there should"
        + " be one soon. If not, check the load of the machines and the network between them",
        ELECTION_NANOS);
  }

  /** With auxiliaries, the service continues with one main acceptor only. */
  private Optional<Problem> risk(Configuration active) {
    List<NodeId> away = new ArrayList<>(active.learners());
    List<NodeId> storing = away.stream().filter(id -> statusOf(id).isVoting()).toList();
    away.removeAll(storing);
    List<NodeId> silent =
        active.auxiliaries().stream().map(this::statusOf)
            .filter(status -> !status.isHeard() && !status.reserve()).map(MemberStatus::id)
            .toList();
    if (!active.auxiliaries().isEmpty() && storing.size() == 1 && !away.isEmpty()) {
      return Optional.of(new Problem(Kind.ONE_DISK, "new writes are on one disk only, that of "
          + storing.get(0) + ", until " + names(away) + " votes again. Start " + names(away)
          + " if it does not run"));
    }
    return silent.isEmpty() ? Optional.empty() : Optional.of(new Problem(Kind.NO_AUXILIARY,
        names(silent) + " does not answer. The service continues, but it would stop if another"
            + " member failed. The log of the nodes says why"));
  }

  private static String names(List<NodeId> ids) {
    return ids.stream().map(NodeId::name).collect(Collectors.joining(" and "));
  }

  /** Whether the active configuration names this node as an acceptor, but its store cannot vote. */
  boolean isWithoutVote() {
    return !store.mayParticipate()
        && active().member(context.self()).filter(m -> m.role().votes()).isPresent();
  }

  private Configuration active() {
    return layers.configurations().activeConfiguration();
  }

  private Problem notAMember(Configuration active) {
    String self = context.self().name();
    String members = "the members of era " + layers.configurations().active() + " are "
        + active.ids();
    boolean voted = store.mayParticipate() || store.admission().isAdmitted()
        || context.initialConfiguration().member(context.self()).isPresent();
    return voted ? new Problem(Kind.REMOVED, self + " is no longer a member of the cluster: "
        + members + ". Switch it off, or make it a member again with 'synod members add'")
        : new Problem(Kind.NOT_A_MEMBER, self + " is not a member yet and waits for 'synod members"
            + " add' or 'replace': " + members);
  }

  private Problem withoutVote(Member self) {
    Set<NodeId> unmet = store.admission().unmet();
    if (store.admission().isAdmitted()) {
      return new Problem(Kind.NEW_CLUSTER, "the store of " + self.id() + " is new and gets its vote"
          + " when its first records are on disk. If this lasts, check the disk");
    } else if (unmet.isEmpty()) {
      return new Problem(Kind.NO_VOTE, self.id() + " has no vote, because its store is not the one"
          + " that the cluster knows. Give the vote to the new store: synod members"
          + " replace " + self.id()
          + " " + self.id() + "@" + self.displayAddress());
    }
    return new Problem(Kind.NEW_CLUSTER, "the store of " + self.id() + " is new and gets its vote"
        + " once it has met the other initial members. It waits for " + unmet + ": all initial"
        + " members of a new cluster must run at the same time once. " + advice(unmet));
  }

  /** What to do about members that do not answer. */
  private String advice(Collection<NodeId> silent) {
    List<String> releases =
        silent.stream().flatMap(id -> peers.incompatibility(id).stream()).toList();
    if (!releases.isEmpty()) {
      return String.join("; ", releases) + ". Upgrade the older one (docs/compatibility.md).";
    }
    List<NodeId> stores = silent.stream()
        .filter(id -> active().member(id).filter(member -> !member.isProcess()).isPresent())
        .toList();
    List<NodeId> processes = silent.stream().filter(id -> !stores.contains(id)).toList();
    String start = processes.isEmpty() ? "" : "Start " + names(processes)
        + ", or repair the network between the nodes. ";
    String look = "The log says why this node cannot use " + names(stores) + ".";
    return stores.isEmpty() ? start.strip() : start + look;
  }

  private boolean hasQuorum(Configuration active) {
    return isQuorum(active, MemberStatus::isVoting);
  }

  private boolean isQuorum(Configuration active, Predicate<MemberStatus> wanted) {
    QuorumSystem quorums = layers.quorums().apply(active);
    Set<NodeId> acceptors = new TreeSet<>(active.acceptors());
    acceptors.removeIf(id -> !wanted.test(statusOf(id)));
    return quorums.isReadQuorum(acceptors) && quorums.isWriteQuorum(acceptors);
  }

  /** The missing acceptors, with the reasons. */
  private String missing(Configuration active) {
    List<String> all = new ArrayList<>();
    Set<NodeId> silent = new TreeSet<>();
    for (Member member : active.members()) {
      MemberStatus status = statusOf(member.id());
      if (member.role().votes() && !status.isVoting()) {
        all.add(member.id() + " (" + why(member, status) + ")");
        silent.add(member.id());
      }
    }
    return "these acceptors are missing: " + String.join(", ", all) + ". " + advice(silent);
  }

  private String why(Member member, MemberStatus status) {
    if (status.isHeard() && layers.broadcast().decided().equals(InstanceId.NONE)) {
      return "its store is new and must first meet the other initial members";
    } else if (status.isHeard()) {
      return "its store has no vote: 'synod members replace " + member.id() + " " + member.id()
          + "@" + member.displayAddress() + "' gives it one";
    }
    return status.silence().map(silence -> "no message for " + silence.toSeconds() + " s")
        .orElse("no message since this node started");
  }

  /** The state of another node as far as this one knows it, or of this node. */
  MemberStatus statusOf(NodeId id) {
    boolean acceptor = active().member(id).filter(m -> m.role().votes()).isPresent();
    if (id.equals(context.self())) {
      return new MemberStatus(id, Optional.of(context.incarnation()),
          Optional.of(layers.broadcast().decided()), Optional.of(layers.configurations().active()),
          Optional.of(Duration.ZERO), acceptor && store.mayParticipate(), false, disks.of(id));
    }
    Optional<NodeProgress> report = layers.broadcast().progressOf(id);
    Optional<Duration> silence = layers.broadcast().sinceLastHeard(id).stream()
        .mapToObj(Duration::ofNanos).findFirst();
    boolean votes = acceptor && active().member(id).filter(eras::isWithoutVote).isEmpty();
    return new MemberStatus(id, report.map(NodeProgress::incarnation),
        report.map(NodeProgress::decided), report.map(NodeProgress::active), silence, votes,
        isInReserve(id), disks.of(id));
  }

  /** Whether this node and the other one exchange no messages now, because one is an auxiliary. */
  private boolean isInReserve(NodeId id) {
    Configuration active = active();
    boolean process = active.member(id).filter(Member::isProcess).isPresent();
    return active.isAuxiliary(context.self()) || process && active.isAuxiliary(id)
        && active.acceptors().stream().filter(main -> !active.isAuxiliary(main))
            .allMatch(main -> statusOf(main).isHeard());
  }

  /** The state of all members, of the pending change and of the nodes in {@code concerned}. */
  MembershipStatus status(Optional<String> change, Set<NodeId> concerned) {
    KnownConfigurations known = layers.configurations().eras();
    Era decided = known.latestDecided();
    Optional<Configuration> pending = decided.compareTo(known.active()) > 0
        ? layers.configurations().known(decided) : Optional.empty();
    TreeSet<NodeId> ids = new TreeSet<>(active().ids());
    pending.ifPresent(p -> ids.addAll(p.ids()));
    ids.addAll(concerned);
    ids.add(context.self());
    return new MembershipStatus(
        known.active(), active(), decided, pending, change,
        ids.stream().map(this::statusOf).toList());
  }
}
