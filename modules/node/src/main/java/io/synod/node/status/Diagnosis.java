package io.synod.node.status;

import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.node.finding.Concerns;
import io.synod.node.finding.Finding;
import io.synod.node.finding.Finding.Kind;
import io.synod.node.finding.FindingLog;
import io.synod.node.finding.MemberText;
import io.synod.node.peers.MemberDisks;
import io.synod.node.store.StoreChecks;
import io.synod.reconfig.rules.Suspension;
import io.synod.replication.Replica;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.retransmission.FailureDetector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Determines why this node has no vote or the service makes no progress, as far as this node can
 * tell. Requests without an answer are a problem by themselves; what else the node knows explains
 * it, or shows it earlier. The status, the log and clients show the same answer. Loop thread only.
 */
public final class Diagnosis {
  /** An election on busy machines is shorter than this. */
  private static final long ELECTION_NANOS = Duration.ofSeconds(30).toNanos();

  private final NodeContext context;
  private final ProtocolStack layers;
  private final Replica replica;
  private final StoreChecks store;
  private final FailureDetector detector;
  private final MemberView members;
  private final MemberDisks disks;
  private final StallCauses causes;
  private final Backlog backlog;
  private final Risks risks;
  private final Concerns concerns = new Concerns();
  private final FindingLog log;
  /** The missing leader or quorum at the last check. */
  private Optional<Finding> lastOutage = Optional.empty();
  private InstanceId decided = InstanceId.NONE;
  /** The last time at which commands were decided, or at which they might have been. */
  private long workedAt;
  private boolean hosted;

  Diagnosis(
      ProtocolStack layers, Replica replica, StoreChecks store, FailureDetector detector,
      MemberView members, MemberDisks disks, StallCauses causes) {
    this.context = layers.context();
    this.layers = layers;
    this.replica = replica;
    this.store = store;
    this.detector = detector;
    this.members = members;
    this.disks = disks;
    this.causes = causes;
    this.risks = new Risks(members, () -> !layers.configurations().decidedByLog());
    this.backlog = new Backlog(layers, detector::hears);
    this.log = new FindingLog(context);
    this.workedAt = context.clock().nanos();
  }

  public Concerns concerns() {
    return concerns;
  }

  /** A host adds and removes this node, so the operator has nothing to do about that. */
  public void runsInHost() {
    hosted = true;
  }

  /** Logs new and lasting findings; called every second. */
  public void check() {
    causes.check();
    backlog.check(leader());
    Optional<Finding> known = knownProblem();
    lastOutage = known.filter(Finding::isOutage);
    if (mayWork()) {
      workedAt = context.clock().nanos();
    }
    log.update(find(known), warnings(known));
  }

  /**
   * Whether commands were decided since the last call, or could be now. A leader without a quorum
   * is sure only while a command waits, because others may answer commands and nothing else.
   */
  private boolean mayWork() {
    InstanceId before = decided;
    decided = layers.broadcast().decided();
    boolean tried = !layers.broadcast().leading() || replica.waiting() > 0;
    return !decided.equals(before) || !tried || lastOutage.isEmpty();
  }

  /**
   * Why no command was decided for a whole request time-out; empty if one was. Then it is better to
   * reject further commands at once: the caller knows that they do not take effect.
   */
  public Optional<String> outage() {
    return lastOutage.filter(problem -> context.clock().nanos() - workedAt >= Math.max(
            context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT), problem.graceNanos()))
        .map(Finding::text);
  }

  /** The current problem; empty if there is none. */
  public Optional<String> problem() {
    return find().map(Finding::text);
  }

  /** Whether the current problem is one of this node, so that the others may go on. */
  boolean isLocal() {
    Configuration active = members.active();
    return find().filter(found -> switch (found.kind()) {
      case NOT_A_MEMBER, REMOVED, NO_VOTE, BEHIND, NO_SPACE, OTHER_CLUSTER -> true;
      case NEW_CLUSTER -> !layers.broadcast().decided().equals(InstanceId.NONE);
      case NO_LEADER, NO_QUORUM -> !members.hasQuorum(active)
          && members.isQuorum(active, status -> status.votes() && !status.isVoting());
      case NO_PROGRESS -> causes.othersGoOn();
      case LOGS_DIFFER, CLUSTER_FULL, CONTRIBUTED, WARNING -> false;
    }).isPresent();
  }

  /** Why the next failure would do more harm than usual; empty if it would not. */
  Optional<String> warning() {
    return warnings(knownProblem()).stream().map(Finding::text)
        .reduce((one, other) -> one + ". Also: " + other);
  }

  private List<Finding> warnings(Optional<Finding> knownProblem) {
    List<Finding> all = new ArrayList<>();
    if (knownProblem.isEmpty() && !members.active().isAuxiliary(context.self())) {
      all.addAll(risks.all());
    }
    proposerWithNewStore().ifPresent(all::add);
    all.addAll(concerns.warnings());
    return all;
  }

  /** Such a node serves, but cannot take over from the leader. */
  private Optional<Finding> proposerWithNewStore() {
    boolean unknown = !store.mayParticipate() && !store.admission().isWaiting()
        && !store.admission().isAdmitted();
    return members.active().member(context.self())
        .filter(self -> unknown && self.role() == Role.PROPOSER)
        .map(self -> new Finding(Kind.WARNING, self.id() + " cannot lead, because its store is not"
            + " the one that the cluster knows. Run: " + MemberText.replaceByItself(self),
            "this node can lead again", Finding.GRACE_NANOS));
  }

  private Optional<Finding> find() {
    return find(knownProblem());
  }

  private Optional<Finding> find(Optional<Finding> knownProblem) {
    Optional<Finding> known = knownProblem.or(disks::problem);
    long commands = replica.commandsStalledNanos();
    long stalled = Math.max(commands, replica.readsStalledNanos());
    if (stalled < Finding.GRACE_NANOS || members.active().isAuxiliary(context.self())) {
      return known;
    }
    // Known problems may come and go too quickly to be logged for their own duration.
    return known.or(() -> Optional.of(commands >= Finding.GRACE_NANOS
            ? noProgress("commands", commands) : noProgress("linearizable reads", stalled)))
        .map(problem -> problem.loggedAfter(0));
  }

  private Finding noProgress(String requests, long nanos) {
    List<String> all = new ArrayList<>(concerns.causes());
    all.addAll(causes.all());
    return new Finding(Kind.NO_PROGRESS, requests + " have made no progress for "
        + Duration.ofNanos(nanos).toSeconds() + " s: " + String.join("; ", all));
  }

  /** A problem that shows without any request. */
  private Optional<Finding> knownProblem() {
    return store.strangers().problem().map(text -> new Finding(Kind.OTHER_CLUSTER, text))
        .or(() -> store.admission().obstacle().map(text -> new Finding(Kind.NEW_CLUSTER, text)))
        .or(() -> concerns.firstProblem()
            .map(problem -> problem.also(members.mismatches(members.active().ids()))))
        .or(this::ownProblem)
        .or(() -> leaderProblem().map(problem -> problem.also(concerns.causes())))
        .or(this::catchingUp);
  }

  private Optional<NodeId> leader() {
    return layers.broadcast().leading() ? Optional.of(context.self()) : layers.election().leader();
  }

  /** A rolling restart stops the next member when this one is ready, so this one must vote. */
  private Optional<Finding> catchingUp() {
    Configuration active = members.active();
    return leader().filter(id -> !active.isAuxiliary(context.self()))
        .flatMap(backlog::behind).map(text -> new Finding(Kind.BEHIND, text))
        .or(this::restartUnconfirmed)
        .or(this::suspended)
        .or(this::votePending);
  }

  /** Also if that is only decided: the node is about to lose its vote. */
  private Optional<Finding> suspended() {
    Optional<Configuration> decided =
        layers.configurations().known(layers.configurations().eras().latestDecided());
    return Stream.concat(Stream.of(members.active()), decided.stream())
        .filter(era -> Suspension.of(era, context.self())).findAny()
        .map(era -> new Finding(Kind.NO_VOTE, context.self() + " has lost its vote, because it did"
            + " not answer. The leader gives it back when this node has caught up"));
  }

  /** Until the era that names a new store is active, a new leader needs the former store. */
  private Optional<Finding> votePending() {
    Configuration active = members.active();
    boolean former = active.acceptors().contains(context.self())
        && !active.votes(context.self(), context.incarnation(), store.admission().isAdmitted());
    return layers.acceptor().currentBallot()
        .filter(ballot -> former && layers.configurations().active().compareTo(ballot.era()) < 0)
        .map(ballot -> new Finding(Kind.NO_VOTE, "the new store of " + context.self() + " has its"
            + " vote when era " + ballot.era() + " is active. If this lasts, 'synod members list'"
            + " says what the change waits for"));
  }

  private Optional<Finding> restartUnconfirmed() {
    return members.active().member(context.self())
        .filter(self -> self.role() != Role.LEARNER && !store.mayAnswer())
        .map(self -> new Finding(
            Kind.NO_VOTE, self.id() + hasRestarted(store.awaitedAfterRestart()).stripTrailing()));
  }

  private String hasRestarted(Set<NodeId> awaited) {
    return " has restarted, and votes when other nodes have confirmed that its store is not an old"
        + " copy. " + members.advice(awaited);
  }

  private Optional<Finding> ownProblem() {
    Configuration active = members.active();
    Optional<Member> self = active.member(context.self());
    if (self.isEmpty()) {
      return Optional.of(notAMember(active));
    } else if (members.isWithoutVote() || self.get().role() == Role.PROPOSER
        && !store.mayParticipate() && store.admission().isWaiting()) {
      return Optional.of(withoutVote(self.get()));
    } else if (!store.waitsBecauseOf().isEmpty()) {
      return Optional.of(new Finding(Kind.LOGS_DIFFER, "the log of this node differs from those"
          + " of " + store.waitsBecauseOf() + ", and no quorum has the same log: this node serves"
          + " no requests until one has. Start the other members, or see 'Replicas that differ' in"
          + " docs/repair.md"));
    }
    return Optional.empty();
  }

  private Optional<Finding> leaderProblem() {
    Configuration active = members.active();
    if (active.isAuxiliary(context.self())) {
      return Optional.empty(); // while all others answer, it hears of no leader
    }
    Optional<NodeId> leader = leader();
    if (leader.isEmpty()) {
      return Optional.of(noLeader(active));
    } else if (leader.get().equals(context.self())) { // perhaps without promises yet
      return members.hasQuorum(active) ? Optional.empty() : Optional.of(new Finding(Kind.NO_QUORUM,
          "the leader is this node, but no quorum answers: " + members.missing(active)));
    }
    return detector.hears(leader.get()) ? Optional.empty() : Optional.of(new Finding(
        Kind.NO_LEADER, "the leader " + leader.get() + " does not answer. "
            + members.advice(List.of(leader.get()))));
  }

  private Finding noLeader(Configuration active) {
    Set<NodeId> awaited = store.awaitedAfterRestart();
    if (!members.hasQuorum(active)) {
      return new Finding(Kind.NO_LEADER, "no leader is known: " + members.missing(active));
    } else if (!awaited.isEmpty()) {
      return new Finding(Kind.NO_LEADER, "no leader is known: this node" + hasRestarted(awaited));
    }
    return new Finding(Kind.NO_LEADER, "no leader is known, but a quorum answers, so there should"
        + " be one soon. If not, check the load of the machines and the network between them")
        .loggedAfter(ELECTION_NANOS);
  }

  private Finding notAMember(Configuration active) {
    String self = context.self().name();
    String members = "the members of era " + layers.configurations().active() + " are "
        + active.ids();
    boolean voted = store.mayParticipate() || store.admission().isAdmitted()
        || context.initialConfiguration().member(context.self()).isPresent();
    String advice = hosted ? "Its host deletes it when the move is complete"
        : "Switch it off, or make it a member again with 'synod members add'";
    String awaited = hosted ? "the leader to add it" : "'synod members add' or 'replace'";
    return voted ? new Finding(Kind.REMOVED, self + " is no longer a member of the cluster: "
        + members + ". " + advice)
        : new Finding(Kind.NOT_A_MEMBER, self + " is not a member yet and waits for " + awaited
            + ": " + members);
  }

  private Finding withoutVote(Member self) {
    Set<NodeId> unmet = store.admission().unmet();
    if (store.admission().isAdmitted()) {
      return new Finding(Kind.NEW_CLUSTER, "the store of " + self.id() + " is new and gets its vote"
          + " when its first records are on disk. If this lasts, check the disk");
    } else if (store.admission().isLate()) {
      return new Finding(Kind.NO_VOTE, "the store of " + self.id() + " is new, but its cluster"
          + " exists already, with the members " + members.active().ids() + ". If a quorum has its"
          + " data, run '" + MemberText.replaceByItself(self) + "'; otherwise see 'Lost majority'"
          + " in docs/repair.md. For a new cluster, stop all these nodes and empty their"
          + " directories");
    } else if (unmet.isEmpty() && store.admission().isWaiting()) {
      return new Finding(Kind.NEW_CLUSTER, "the store of " + self.id() + " is new. It founds a"
          + " cluster in a moment, unless members of an existing one call");
    } else if (unmet.isEmpty()) {
      return new Finding(Kind.NO_VOTE, self.id() + " has no vote, because its store is not the one"
          + " that the cluster knows. Give the vote to the new store: "
          + MemberText.replaceByItself(self));
    }
    return new Finding(Kind.NEW_CLUSTER, "the store of " + self.id() + " is new and gets its vote"
        + " once it has met the other initial members. It waits for " + unmet + ": all initial"
        + " members of a new cluster must run at the same time once. " + members.advice(unmet));
  }
}
