package io.synod.reconfig.change;

import static io.synod.peers.liveness.FailureDetector.GONE_NANOS;
import static io.synod.reconfig.change.ChangeText.busy;
import static io.synod.reconfig.change.ChangeText.refused;
import static io.synod.reconfig.change.ChangeText.unavailable;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Timers;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.timing.Schedule;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.Suspension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs changes of configuration at the leader, one at a time: new members catch up first, then the
 * log or the master decides the change, then {@link DecidedChanges} waits until the new era is
 * active and recorded. Loop thread only; the outcome is reported on the loop too.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
public final class ReconfigurationCoordinator {
  /**
   * For this time, a member that still answers with the store that votes may be about to get
   * another one.
   */
  private static final long SAME_STORE_NANOS = Duration.ofSeconds(3).toNanos();

  private static final String ANOTHER = "another change is not finished: ";
  private static final String COMPARING = "comparing the new replicas with that of the leader";
  private static final String AUTOMATIC = "waiting for an automatic change of roles: ";

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final RoundBasedConsensus consensus;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final ActiveConfiguration tracker;
  private final ChangeObstacles.Leader leader;
  private final DecidedChanges decided;
  private final MasterInspection inspection;
  private final MemberInspection members;
  private final NodeServices node;
  private final Formats formats;
  private Change running;
  private Timers.Timer timer;

  /** How far the running change is. */
  private sealed interface Stage {}

  /** New members catch up. The change can still be cancelled. */
  private record Preparing() implements Stage {}

  /**
   * The log or the master decides on this configuration.
   *
   * @param ballot in which this node proposed it; the lowest ballot if it was already decided
   */
  private record Proposed(Configuration target, Ballot ballot) implements Stage {}

  private final class Change {
    private final JoiningMembers joiningMembers;
    private final ChangeObstacles obstacles;
    private final ChangeRequest request;
    private final long begun;
    private final long runningAtBegin = tracker.detector().records().runningNanos();
    private final long deadline;
    private final Era expected;
    private final Era makes;
    private final Configuration before;
    private Stage stage = new Preparing();
    /** Begun when all else is prepared, if the change names another authority. */
    private Optional<AuthorityChange> authority = Optional.empty();
    /** Present while members have not said whether they can run the configuration. */
    private Optional<MemberInspection.Round> question = Optional.empty();
    private String doing = "begins";
    /** The value of {@link #waited} when the request last lacked no answer. */
    private long answeredAt;

    Change(Configuration wanted, Era expected, ChangeRequest request) {
      this.joiningMembers = new JoiningMembers(broadcast, tracker, node,
          configurations.known(expected).orElse(wanted), wanted, request.kind(), this::since);
      this.expected = expected;
      this.makes = expected.next();
      this.begun = context.clock().nanos();
      this.deadline = begun
          + context.settings().nanos(ChangeSettings.MEMBERSHIP_TIMEOUT);
      this.request = request;
      this.before = configurations.known(expected).orElse(wanted);
      this.obstacles = new ChangeObstacles(
          leader, expected, before, joiningMembers, request.kind(), this::since);
    }

    long since() {
      return context.clock().nanos() - begun;
    }

    /** The time since the request without this node's own pauses, in which it hears nobody. */
    long waited() {
      return tracker.detector().records().runningNanos() - runningAtBegin;
    }

    boolean overdue() {
      return context.clock().nanos() - deadline >= 0;
    }
  }

  public ReconfigurationCoordinator(
      NodeContext context, ProtocolStack layers, ActiveConfiguration tracker,
      MemberInspection members, NodeServices node, Formats formats) {
    this.members = members;
    this.node = node;
    this.formats = formats;
    this.context = context;
    this.configurations = layers.configurations();
    this.consensus = layers.consensus();
    this.election = layers.election();
    this.broadcast = layers.broadcast();
    this.tracker = tracker;
    this.leader =
        new ChangeObstacles.Leader(context.self(), configurations, tracker, members, node);
    this.decided = new DecidedChanges(context, layers.configurations(), layers.quorums(), tracker,
        leader::answers);
    this.inspection = new MasterInspection(context, configurations, election, formats);
  }

  /** Checks the master before the authority changes. */
  public MasterInspection inspection() {
    return inspection;
  }

  /** The rules with the plugins of this node. */
  public ConfigurationRules rules() {
    return members.rules();
  }

  /** The known eras and their configurations. */
  public KnownConfigurations eras() {
    return configurations.eras();
  }

  /** Whether a decided change waits until its members have reported that it is active. */
  public boolean awaitsReports() {
    return !decided.isEmpty();
  }

  /** What the running change waits for; empty if there is none. */
  public Optional<String> doing() {
    return Optional.ofNullable(running).map(change -> change.doing).or(decided::doing);
  }

  /** The members that keep the state machine after the running change. */
  public List<NodeId> wantedReplicas() {
    return running == null ? List.of() : running.joiningMembers.wanted().learners();
  }

  /** All members of the configuration that the running change makes. */
  public Set<NodeId> concerned() {
    return running == null ? new TreeSet<>() : new TreeSet<>(running.joiningMembers.wanted().ids());
  }

  /**
   * Replaces the configuration, as a compare-and-set. If its era is already decided, only
   * waits for it.
   *
   * @param expected the era that the change follows
   * @param asked the new configuration; a member whose store is lost gets its vote for the
   *     store that answers under its id now
   */
  public void change(Era expected, Configuration asked, ChangeRequest request) {
    Configuration wanted =
        Suspension.carriedOver(configurations.known(expected).orElse(asked), asked);
    if (runningYieldsTo(request.kind())) {
      Change yields = running;
      release(yields);
      yields.request.postponed(AUTOMATIC + "an acceptor has failed");
    }
    if (!broadcast.leading()) {
      request.done(new ChangeOutcome.NotLeader(election.leader()));
    } else if (mustWaitForAutomaticChange(expected, wanted)) {
      request.postponed(AUTOMATIC + doing().orElseThrow());
    } else if (!formats.logHas(Feature.TOO_LARGE_ENTRIES)
        && members.unreadable(configurations.activeConfiguration(), wanted).isPresent()) {
      request.postponed("waiting for the first level of the new cluster");
    } else {
      refusal(expected, wanted)
          .ifPresentOrElse(request::done, () -> begin(new Change(wanted, expected, request)));
    }
  }

  private void begin(Change change) {
    running = change;
    if (!isDecided(change.expected, change.joiningMembers.wanted())) {
      change.joiningMembers.invite();
      if (change.request.kind().asksMembers()) {
        askMembers(change);
      }
    }
    advance();
  }

  private void askMembers(Change change) {
    Configuration wanted = change.joiningMembers.wanted();
    change.before.learners().stream().filter(id -> !id.equals(context.self()))
        .forEach(tracker::ask);
    List<Member> asked = new ArrayList<>(change.before.members());
    asked.addAll(wanted.members());
    change.question = members.begin(change.before, wanted, asked, refusals -> {
      change.question = Optional.empty();
      if (!refusals.isEmpty() && change.stage instanceof Preparing) {
        end(change, refused(String.join("; ", refusals) + "; nothing was changed"));
      }
      advance();
    });
  }

  /** Whether a change of that kind would begin now. */
  public boolean canStart(ChangeRequest.Kind kind, Configuration wanted) {
    return (running == null || runningYieldsTo(kind))
        && mayFollow(wanted) && validationError(wanted).isEmpty();
  }

  private boolean runningYieldsTo(ChangeRequest.Kind kind) {
    return running != null && running.stage instanceof Preparing
        && running.request.kind().compareTo(kind) < 0;
  }

  /** A requester may not know the automatic era before it is active, and could not build on it. */
  private boolean mustWaitForAutomaticChange(Era expected, Configuration wanted) {
    boolean overtaken =
        expected.compareTo(configurations.current()) < 0 && !isDecided(expected, wanted);
    return running != null ? running.request.kind() != ChangeRequest.Kind.REQUESTED
        : decided.hasAutomatic() && (overtaken || !mayFollow(wanted));
  }

  /** Whether the last era may be followed by that configuration now. */
  private boolean mayFollow(Configuration wanted) {
    return !configurations.decidedByLog()
        || configurations.current().equals(configurations.active())
        || consensus.mayReplacePendingEra(wanted);
  }

  private Optional<ChangeOutcome> refusal(Era expected, Configuration wanted) {
    Era latest = configurations.current();
    if (running != null) {
      return unfinished(wanted).map(ChangeText::busy);
    } else if (isDecided(expected, wanted)) {
      return Optional.empty();
    } else if (!expected.equals(latest)) {
      return Optional.of(busy("the last era is " + latest + ", not " + expected));
    }
    return validationError(wanted).map(ChangeText::refused)
        .or(() -> unfinished(wanted).map(ChangeText::busy));
  }

  /** For a plan at the leader: the earlier change for which a request would be refused now. */
  public Optional<String> objection(Configuration wanted) {
    return validationError(wanted).isPresent()
        || mustWaitForAutomaticChange(configurations.current(), wanted)
        ? Optional.empty() : unfinished(wanted);
  }

  private Optional<String> unfinished(Configuration wanted) {
    if (running != null) {
      return Optional.of(ANOTHER + running.doing
          + (running.stage instanceof Preparing ? "; 'members cancel' cancels it" : ""));
    }
    return mayFollow(wanted) ? Optional.empty()
        : Optional.of(ANOTHER + "era " + configurations.current() + " is not active yet; start its"
            + " acceptors, or change to those that have its log");
  }

  /** Whether the change is decided, even if automation has suspended or restored members since. */
  private boolean isDecided(Era expected, Configuration wanted) {
    Optional<Configuration> made = configurations.known(expected.next());
    return expected.compareTo(configurations.current()) < 0
        && made.filter(wanted::sameMembers).isPresent()
        && Suspension.lifted(made.get()).sameMembers(Suspension.lifted(wanted))
        && Suspension.lifted(configurations.configuration(configurations.current()))
            .sameMembers(Suspension.lifted(wanted))
        && JoiningMembers.namesPresentStores(configurations.known(expected), made.get(), wanted);
  }

  private Optional<String> validationError(Configuration wanted) {
    return members.unreadable(configurations.activeConfiguration(), wanted).or(
        () -> members.ownRefusal(configurations.configuration(configurations.current()), wanted));
  }

  /** A node has reported its progress, or this node has recorded an era. */
  public void onProgress() {
    if (timer != null) {
      advance();
    }
  }

  private void tick() {
    if (running != null && running.stage instanceof Preparing) {
      running.joiningMembers.tick();
      running.obstacles.askAuxiliariesIfNeeded();
    }
    advance();
  }

  private void advance() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
    if (running != null) {
      advance(running);
    }
    decided.finished().forEach(
        done -> report(done.change().request(), done.change().era(), done.outcome()));
    if (timer == null && (running != null || !decided.isEmpty())) {
      timer = Schedule.ADVANCE_CHANGE.next(context.timers(), this::tick);
    }
  }

  private void advance(Change change) {
    if (change.stage instanceof Preparing
        && isDecided(change.expected, change.joiningMembers.wanted())) {
      // possibly by an earlier leader
      change.stage =
          new Proposed(configurations.configuration(change.makes), Ballot.BOTTOM);
    }
    if (!(change.stage instanceof Proposed proposed)) {
      prepare(change);
    } else if (configurations.current().compareTo(change.makes) >= 0) {
      onDecided(change, proposed.target());
    } else if (consensus.ballot().filter(proposed.ballot()::sameLeader).isEmpty()) {
      // The proposal may be lost. The request is repeated at the next leader, also at this node.
      end(change, new ChangeOutcome.NotLeader(election.leader()));
    } else if (change.overdue()) {
      end(change, new ChangeOutcome.Indeterminate("not in time: " + change.doing
          + "; see whether it becomes active"));
    }
  }

  private void prepare(Change change) {
    if (!broadcast.leading()) {
      end(change, new ChangeOutcome.NotLeader(election.leader()));
      return;
    }
    long waited = change.waited();
    String awaited = change.request.waitsFor();
    if (awaited.isEmpty()) {
      change.answeredAt = waited;
    } else if (waited - change.answeredAt >= RemoteRequest.patience(change.before)) {
      end(change, unavailable(awaited + "; nothing was changed"));
      return;
    }
    String lacks = change.obstacles.first()
        .orElse(change.question.isEmpty() ? "" : "asking the members whether they can run it");
    change.doing = lacks.isEmpty() ? awaited : lacks;
    List<Member> unheard = waited < GONE_NANOS ? List.of() : change.joiningMembers.unheard();
    Optional<String> objection = change.joiningMembers.objection();
    if (objection.isPresent()) {
      end(change, refused(objection.get() + "; nothing was changed"));
    } else if (!unheard.isEmpty()) {
      end(change, ChangeText.refusal(unheard, node.whySilent()));
    } else if (lacks.isEmpty() && changesNothing(change) && !change.request.needsEra()) {
      endUnchanged(change);
    } else if (change.doing.isEmpty()) {
      proposeOrHandOver(change);
    } else if (change.overdue() || waited >= GONE_NANOS
        && change.joiningMembers.ready() && change.obstacles.lacksQuorum()) {
      end(change, unavailable("not in time: " + change.doing));
    }
  }

  /**
   * Of members without a vote, only counts whether they are suspended, and the store of a proposer
   * that is replaced by itself: a new store may lead only when an era names it.
   */
  private static boolean changesNothing(Change change) {
    Configuration target = change.joiningMembers.resolved();
    return target.sameMembers(change.before) && target.members().stream().allMatch(
        m -> m.role().votes() || m.role().leads() && change.joiningMembers.takesPresent(m.id())
            ? change.before.members().contains(m)
            : Suspension.of(target, m.id()) == Suspension.of(change.before, m.id()));
  }

  private void endUnchanged(Change change) {
    List<NodeId> unchanged = change.joiningMembers.unchanged();
    if (unchanged.isEmpty() && change.request.kind() != ChangeRequest.Kind.REQUESTED) {
      end(change, refused("this would change nothing: members, quorums and mode are already so"));
    } else if (unchanged.isEmpty()) {
      release(change);
      decided.add(new DecidedChanges.Decided(
          change.expected, change.before, change.before, change.request, change.deadline));
    } else if (change.waited() >= SAME_STORE_NANOS) {
      end(change, refused("this would change nothing: " + unchanged
          + " answers with the store that already has the vote"));
    } else {
      change.doing = "waiting for another store of " + unchanged;
    }
  }

  private void prepareAuthority(Change change) {
    Configuration wanted = change.joiningMembers.wanted();
    if (change.authority.isEmpty() && !wanted.authority().equals(change.before.authority())) {
      change.authority = Optional.of(new AuthorityChange(context, configurations, consensus,
          inspection, wanted));
    }
    AuthorityChange.Step step =
        change.authority.map(AuthorityChange::step).orElseGet(AuthorityChange.Ready::new);
    if (step instanceof AuthorityChange.Ready) {
      proposeIfWanted(change);
    } else if (step instanceof AuthorityChange.Impossible impossible) {
      end(change, refused(impossible.why() + "; nothing was changed"));
    } else if (step instanceof AuthorityChange.Superseded) {
      end(change, new ChangeOutcome.NotLeader(election.leader()));
    } else {
      change.doing = "checking the configuration master";
    }
  }

  private void proposeIfWanted(Change change) {
    if (change.request.isWanted()) {
      propose(change);
    } else {
      change.doing = "asking whether the change is still wanted";
    }
  }

  /** The request was withdrawn before the change was proposed. */
  public void cancel(ChangeRequest request) {
    if (running != null && running.request == request && running.stage instanceof Preparing) {
      end(running, refused("it was cancelled"));
      advance();
    }
  }

  /** Another member makes a change that removes this node, or whose address nobody has tried. */
  private void proposeOrHandOver(Change change) {
    NodeId self = context.self();
    Configuration wanted = change.joiningMembers.wanted();
    List<Member> others = change.before.members().stream()
        .filter(m -> !m.id().equals(self) && m.role().learns() && leader.answers(m.id()))
        .toList();
    boolean leaves = !wanted.mayLead(self) && change.before.mayLead(self);
    boolean untried = change.joiningMembers.moves(self) && change.request.comesFrom(self)
        && !others.isEmpty();
    List<NodeId> staying = others.stream()
        .filter(m -> m.role().leads() && wanted.mayLead(m.id()) && !tracker.isWithoutVote(m))
        .map(Member::id).filter(configurations.activeConfiguration()::mayLead).toList();
    // The successor would refuse the change too, and a goal would try it at each leader in turn.
    if (leaves && change.joiningMembers.areSuspect() && !change.joiningMembers.areCompared()) {
      awaitComparison(change);
      return;
    }
    boolean handsOver = leaves || untried && rules().node().fixedLeader().isEmpty();
    Optional<NodeId> successor = handsOver
        && !rules().tolerance(change.before).dependsOn(self, leader::answers)
        ? node.handover().toOneOf(
            staying, "the change " + (leaves ? "removes" : "moves") + " this node")
        : Optional.empty();
    if (successor.isPresent()) {
      end(change, new ChangeOutcome.NotLeader(successor));
    } else if (untried) {
      end(change, refused(
          self + " cannot try its own new address: send this request to " + others.get(0).id()));
    } else if (change.joiningMembers.areCompared()) {
      prepareAuthority(change);
    } else {
      awaitComparison(change);
    }
  }

  private void awaitComparison(Change change) {
    if (change.overdue()) {
      end(change, unavailable("not in time: " + COMPARING));
    } else {
      change.doing = COMPARING;
    }
  }

  private void propose(Change change) {
    Configuration target = change.joiningMembers.resolved();
    Era expected = configurations.current();
    if (!expected.next().equals(change.makes)) {
      end(change, busy("another change was decided first, as era " + expected));
      return;
    }
    tracker.reachable(target);
    SubmitResult result = broadcast.reconfigure(new Reconfigure(expected, target));
    if (result == SubmitResult.ACCEPTED) {
      change.stage = new Proposed(target, consensus.ballot().orElseThrow());
      change.doing = "era " + change.makes + (configurations.decidedByLog()
          ? " is proposed" : " waits for the configuration master");
    } else if (change.overdue()) {
      end(change, busy("another change did not end in time"));
    }
  }

  private void onDecided(Change change, Configuration target) {
    Optional<Configuration> made = configurations.known(change.makes);
    if (made.isEmpty()) {
      end(change, new ChangeOutcome.Indeterminate("later changes have followed era " + change.makes
          + "; 'members list' shows what is active"));
    } else if (made.get().equals(target)) {
      release(change);
      decided.add(new DecidedChanges.Decided(
          change.makes, change.before, target, change.request, change.deadline));
    } else {
      end(change, busy("another change to era " + change.makes + " was chosen first"));
    }
  }

  private void release(Change change) {
    running = null;
    change.joiningMembers.uninvite();
    if (!mayBeDecided(change)) {
      tracker.forgetProposal();
    }
    change.question.ifPresent(MemberInspection.Round::stop);
    change.authority.ifPresent(AuthorityChange::stop);
  }

  /** A later leader that finds the proposal in a vote takes its addresses from there. */
  private boolean mayBeDecided(Change change) {
    return change.stage instanceof Proposed proposed && configurations.known(change.makes)
        .map(proposed.target()::equals).orElseGet(
            () -> consensus.ballot().filter(proposed.ballot()::sameLeader).isPresent());
  }

  private void end(Change change, ChangeOutcome outcome) {
    release(change);
    report(change.request, change.makes, outcome);
  }

  private void report(ChangeRequest request, Era era, ChangeOutcome outcome) {
    context.log().info(ChangeText.sentence(era, outcome));
    request.done(outcome);
  }
}
