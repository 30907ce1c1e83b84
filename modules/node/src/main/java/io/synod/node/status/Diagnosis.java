package io.synod.node.status;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.node.finding.Concerns;
import io.synod.node.finding.Finding;
import io.synod.node.finding.Finding.Kind;
import io.synod.node.finding.FindingLog;
import io.synod.node.finding.MemberText;
import io.synod.node.peers.MemberDisks;
import io.synod.peers.liveness.FailureDetector;
import io.synod.replication.Replica;
import io.synod.replication.limits.ReplicationSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Is this replica healthy? It is, unless {@link #knownProblem} finds a reason, disks are full, or
 * requests get no answer. The status, the log, clients and the host all show this answer. Loop
 * thread only.
 */
public final class Diagnosis {
  /** An election on busy machines is shorter than this. */
  private static final long ELECTION_NANOS = Duration.ofSeconds(30).toNanos();

  private final NodeContext context;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final Replica replica;
  private final OwnVote vote;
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
  private Optional<Finding> lastProblem = Optional.empty();
  private long checks;
  private List<Finding> lastWarnings = List.of();
  private InstanceId decided = InstanceId.NONE;
  /** The last time at which commands were decided, or at which they might have been. */
  private long workedAt;

  /** Each of these knows one kind of problem. */
  record Sources(
      OwnVote vote, MemberDisks disks, StallCauses causes, Backlog backlog, Risks risks) {}

  Diagnosis(NodeContext context, WeakLeaderElection election, TotalOrderBroadcast broadcast,
      Replica replica, FailureDetector detector, MemberView members, Sources sources) {
    this.context = context;
    this.election = election;
    this.broadcast = broadcast;
    this.replica = replica;
    this.vote = sources.vote();
    this.detector = detector;
    this.members = members;
    this.disks = sources.disks();
    this.causes = sources.causes();
    this.risks = sources.risks();
    this.backlog = sources.backlog();
    this.log = new FindingLog(context);
    this.workedAt = context.clock().nanos();
  }

  public Concerns concerns() {
    return concerns;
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
    lastWarnings = warnings(known);
    lastProblem = find(known);
    checks++;
    // While the state machine is held on purpose, what follows from that is no news.
    log.update(replica.machine().calls().isHeld()
        ? lastProblem.filter(found -> found.kind() != Kind.BEHIND) : lastProblem, lastWarnings);
  }

  /**
   * Whether commands were decided since the last call, or could be now. A leader without a quorum
   * is sure only while a command waits, because others may answer commands and nothing else.
   */
  private boolean mayWork() {
    InstanceId before = decided;
    decided = broadcast.decided();
    boolean tried = !broadcast.leading() || replica.waiting() > 0;
    return !decided.equals(before) || !tried || lastOutage.isEmpty();
  }

  /**
   * Why no command was decided for a whole request time-out; empty if one was. Then it is better to
   * reject further commands at once: the caller knows that they do not take effect.
   */
  public Optional<String> outage() {
    if (lastOutage.isEmpty()) { // each command asks
      return Optional.empty();
    }
    return lastOutage.filter(problem -> context.clock().nanos() - workedAt >= Math.max(
            context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT), problem.graceNanos()))
        .map(Finding::text);
  }

  /** The current problem; empty if there is none. */
  public Optional<String> problem() {
    return find().map(Finding::text);
  }

  /** The same, unless the only cause is that this node's state machine is behind. */
  public Optional<String> problemBesidesMachine() {
    return backlog.machineBehind(leader()).isEmpty() ? problem()
        : problemOfProtocol().or(vote::pending).or(disks::problem).map(Finding::text);
  }

  /** Present if this node knows that it is no longer a member. */
  public Optional<String> removal() {
    return vote.problem().filter(found -> found.kind() == Kind.REMOVED).map(Finding::text);
  }

  /** Whether there is neither a problem nor a warning now. */
  public boolean findsNothing() {
    return find().isEmpty() && warnings(Optional.empty()).isEmpty();
  }

  /** How often {@link #check} has run. */
  long checks() {
    return checks;
  }

  /** The problem now, or that of the last check if there were more than so many checks. */
  Optional<StatusReport.Problem> problemAfter(long knownChecks) {
    return (checks > knownChecks ? lastProblem : find())
        .map(found -> new StatusReport.Problem(found.text(), isLocal(found)));
  }

  private boolean isLocal(Finding found) {
    Configuration active = members.active();
    return switch (found.kind()) {
      case NOT_A_MEMBER, REMOVED, NO_VOTE, BEHIND, NO_SPACE, OTHER_CLUSTER -> true;
      case NEW_CLUSTER -> !broadcast.decided().equals(InstanceId.NONE);
      case NO_LEADER, NO_QUORUM -> !members.hasQuorum(active)
          && members.isQuorum(active, status -> status.votes() && !status.isVoting());
      case NO_PROGRESS -> causes.othersGoOn();
      case LOGS_DIFFER, CLUSTER_FULL, CONTRIBUTED, WARNING -> false;
    };
  }

  /** Why the next failure would do more harm than usual; empty if it would not. */
  Optional<String> warning() {
    return joined(warnings(knownProblem()));
  }

  /** The {@link #warning} at the last check. */
  public Optional<String> recentWarning() {
    return joined(lastWarnings);
  }

  private static Optional<String> joined(List<Finding> warnings) {
    return warnings.stream().map(Finding::text).reduce((one, other) -> one + ". Also: " + other);
  }

  private List<Finding> warnings(Optional<Finding> knownProblem) {
    List<Finding> all = new ArrayList<>();
    if (knownProblem.isEmpty() && !members.active().isAuxiliary(context.self())) {
      all.addAll(risks.all());
    }
    vote.warning().ifPresent(all::add);
    all.addAll(concerns.warnings());
    return all;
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
    return problemOfProtocol()
        .map(problem -> problem.kind() != Kind.BEHIND ? problem
            : problem.also(backlog.slowMachine().stream().toList()))
        .or(() -> backlog.machineBehind(leader()).map(text -> new Finding(Kind.BEHIND, text)))
        .or(vote::pending);
  }

  private Optional<Finding> problemOfProtocol() {
    return vote.wrongDirectory()
        .or(() -> concerns.firstProblem()
            .map(problem -> problem.also(members.mismatches(members.active().ids()))))
        .or(vote::problem)
        .or(() -> leaderProblem().map(problem -> problem.also(concerns.causes())))
        .or(this::catchingUp);
  }

  private Optional<NodeId> leader() {
    return broadcast.leading() ? Optional.of(context.self()) : election.leader();
  }

  /** A rolling restart stops the next member when this one is ready, so it needs the log. */
  private Optional<Finding> catchingUp() {
    Configuration active = members.active();
    return leader().filter(id -> !active.isAuxiliary(context.self()))
        .flatMap(backlog::behind).map(text -> new Finding(Kind.BEHIND, text));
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
    Optional<String> restarted = vote.awaitsPeers();
    if (!members.hasQuorum(active)) {
      return new Finding(Kind.NO_LEADER, "no leader is known: " + members.missing(active));
    } else if (restarted.isPresent()) {
      return new Finding(Kind.NO_LEADER, "no leader is known: this node" + restarted.get());
    }
    List<NodeId> electors = members.missingElectors(active);
    if (!electors.isEmpty()) {
      return new Finding(Kind.NO_LEADER, "no leader is known: enough acceptors answer, but the"
          + " election cannot do without " + MemberText.names(electors) + ". "
          + members.advice(electors));
    }
    return new Finding(Kind.NO_LEADER, "no leader is known, but a quorum answers, so there should"
        + " be one soon. If not, check the load of the machines and the network between them")
        .loggedAfter(ELECTION_NANOS);
  }
}
