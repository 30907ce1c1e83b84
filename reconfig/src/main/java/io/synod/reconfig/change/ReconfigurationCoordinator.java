package io.synod.reconfig.change;

import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.effect.Timers;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Invariant;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs changes of configuration at the leader, one at a time: new members catch up first, then the
 * change goes through the log, then this class waits until the new era is active and recorded. Loop
 * thread only; the outcome is reported on the loop too.
 */
public final class ReconfigurationCoordinator {
  private static final long CHECK_NANOS = Duration.ofMillis(5).toNanos();
  private static final long SILENT_NANOS = MemberStatus.SILENT.toNanos();

  /** The change does not wait for a new member that has not answered for this time. */
  private static final long UNHEARD_NANOS = Duration.ofSeconds(10).toNanos();

  /** A change is refused if its request has waited for an answer for this time. */
  private static final long UNANSWERED_NANOS = Duration.ofSeconds(3).toNanos();

  /**
   * For this time, a member that still answers with the store that votes may be about to get
   * another one.
   */
  private static final long SAME_STORE_NANOS = Duration.ofSeconds(3).toNanos();

  private static final String ANOTHER = "another change is not finished: ";

  private final NodeContext context;
  private final ProtocolStack layers;
  private final ActiveConfiguration tracker;
  private Change running;
  private Timers.Timer timer;

  /** The request for a change. */
  interface Request {
    /** What the request waits for; empty if the change may continue. */
    default String waitsFor() {
      return "";
    }

    /**
     * Everything is prepared: whether the change may be proposed. After that it can no longer be
     * cancelled.
     */
    default boolean isWanted() {
      return true;
    }

    /** The last call; may happen within {@link #change}. */
    void done(ChangeOutcome outcome);
  }

  /** How far the running change is. */
  private sealed interface Stage {}

  /** New members catch up. The change can still be cancelled. */
  private record Preparing() implements Stage {}

  /**
   * The log or the master decides on this configuration, and then it becomes active.
   *
   * @param ballot in which this node proposed it; the lowest ballot if it was already decided
   */
  private record Proposed(Configuration target, Ballot ballot) implements Stage {}

  private final class Change {
    private final JoiningMembers joiningMembers;
    private final Request request;
    private final long begun;
    private final long deadline;
    private final Era expected;
    private final Era makes;
    private final Configuration before;
    private Stage stage = new Preparing();
    private String doing = "begins";
    private long answeredAt;

    Change(Configuration wanted, Era expected, Request request) {
      this.joiningMembers = new JoiningMembers(layers.broadcast(), tracker,
          layers.configurations().known(expected).orElse(wanted), wanted, this::since);
      this.expected = expected;
      this.makes = expected.next();
      this.begun = context.clock().nanos();
      this.answeredAt = begun;
      this.deadline = begun
          + context.settings().nanos(ChangeSettings.MEMBERSHIP_TIMEOUT);
      this.request = request;
      this.before = layers.configurations().known(expected).orElse(wanted);
    }

    long since() {
      return context.clock().nanos() - begun;
    }

    boolean overdue() {
      return context.clock().nanos() - deadline >= 0;
    }
  }

  public ReconfigurationCoordinator(
      NodeContext context, ProtocolStack layers, ActiveConfiguration tracker) {
    this.context = context;
    this.layers = layers;
    this.tracker = tracker;
  }

  /** The known eras and their configurations. */
  public KnownConfigurations eras() {
    return layers.configurations().eras();
  }

  /** What the running change waits for; empty if there is none. */
  public Optional<String> doing() {
    return Optional.ofNullable(running).map(change -> change.doing);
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
   * @param wanted the new configuration; a member whose store is lost gets its vote for the
   *     store that answers under its id now
   */
  void change(Era expected, Configuration wanted, Request request) {
    Optional<ChangeOutcome> refusal = refusal(expected, wanted);
    if (refusal.isPresent()) {
      request.done(refusal.get());
      return;
    }
    running = new Change(wanted, expected, request);
    if (!isDecided(expected, wanted)) {
      running.joiningMembers.invite();
    }
    advance();
  }

  private Optional<ChangeOutcome> refusal(Era expected, Configuration wanted) {
    if (!layers.broadcast().leading()) {
      return Optional.of(new ChangeOutcome.NotLeader(layers.election().leader()));
    }
    Era latest = layers.configurations().latestDecided();
    String reason = null;
    if (running != null) {
      reason = ANOTHER + running.doing
          + (running.stage instanceof Preparing ? "; 'members cancel' cancels it" : "");
    } else if (isDecided(expected, wanted)) {
      return Optional.empty();
    } else if (!expected.equals(latest)) {
      reason = "the last era is " + latest + ", not " + expected;
    } else if (layers.configurations().decidedByLog()
        && !latest.equals(layers.configurations().active())) {
      reason = ANOTHER + "era " + latest + " is not active yet";
    } else {
      reason = validationError(wanted).orElse(null);
    }
    return Optional.ofNullable(reason).map(ChangeOutcome.Refused::new);
  }

  private boolean isDecided(Era expected, Configuration wanted) {
    Era makes = expected.next();
    Optional<Configuration> decided = layers.configurations().known(makes);
    return layers.configurations().latestDecided().equals(makes)
        && decided.filter(configuration -> configuration.sameMembers(wanted)).isPresent()
        && namesPresentStores(layers.configurations().known(expected), decided.get(), wanted);
  }

  /**
   * Whether {@code decided} differs from {@code before} for each member that should get another
   * store or address.
   */
  private static boolean namesPresentStores(
      Optional<Configuration> before, Configuration decided, Configuration wanted) {
    return before.isEmpty() || wanted.members().stream()
        .filter(m -> m.incarnation().equals(Incarnation.PRESENT))
        .noneMatch(m -> decided.member(m.id()).equals(before.get().member(m.id())));
  }

  private Optional<String> validationError(Configuration wanted) {
    Optional<String> error = wanted.validationError().or(() -> tracker.refused(wanted));
    if (error.isPresent()) {
      return error;
    }
    try {
      Invariant.check(
          layers.quorums().apply(wanted).acceptors().equals(wanted.acceptors()),
          "quorums of %s for %s", wanted.quorum(), wanted.acceptors());
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** A node has reported its progress, or this node has recorded an era. */
  public void onProgress() {
    if (running != null) {
      timer.cancel();
      advance();
    }
  }

  private void tick() {
    if (running.stage instanceof Preparing) {
      running.joiningMembers.tick();
    }
    advance();
  }

  private void advance() {
    Change change = running;
    if (change.stage instanceof Preparing
        && isDecided(change.expected, change.joiningMembers.wanted())) {
      // possibly by an earlier leader
      change.stage =
          new Proposed(layers.configurations().configuration(change.makes), Ballot.BOTTOM);
    }
    if (!(change.stage instanceof Proposed proposed)) {
      prepare(change);
    } else if (layers.configurations().latestDecided().compareTo(change.makes) >= 0) {
      awaitActive(change, proposed.target());
    } else if (!layers.configurations().decidedByLog()) {
      awaitMaster(change, proposed.target());
    } else if (change.overdue()) {
      end(change, leadershipLost(change));
    }
    if (running == change) {
      timer = context.timers().after(CHECK_NANOS, this::tick);
    }
  }

  private void prepare(Change change) {
    if (!layers.broadcast().leading()) {
      end(change, new ChangeOutcome.NotLeader(layers.election().leader()));
      return;
    }
    String awaited = change.request.waitsFor();
    if (awaited.isEmpty()) {
      change.answeredAt = context.clock().nanos();
    } else if (context.clock().nanos() - change.answeredAt >= UNANSWERED_NANOS) {
      end(change, new ChangeOutcome.Refused(awaited + "; nothing was changed"));
      return;
    }
    String lacks = whatLacks(change);
    change.doing = lacks.isEmpty() ? awaited : lacks;
    List<String> unheard = change.since() < UNHEARD_NANOS
        ? List.of() : change.joiningMembers.unheard(UNHEARD_NANOS);
    if (!unheard.isEmpty()) {
      end(change, new ChangeOutcome.Refused("no message from " + String.join(", ", unheard)
          + " for " + UNHEARD_NANOS / 1_000_000_000 + " s: a new member, or one with a new store,"
          + " must be running before the change; is it, as a node of this cluster?"));
    } else if (lacks.isEmpty() && changesNothing(change)) {
      refuseSame(change);
    } else if (change.doing.isEmpty()) {
      successorIfLeaderLeaves(change).ifPresentOrElse(
          successor -> transferLeadership(change, successor), () -> proposeIfWanted(change));
    } else if (change.overdue()) {
      end(change, new ChangeOutcome.Refused("not in time: " + change.doing));
    }
  }

  /** Ignores the stores of members without a vote. */
  private static boolean changesNothing(Change change) {
    Configuration target = change.joiningMembers.resolved();
    return target.sameMembers(change.before) && target.members().stream()
        .filter(m -> m.role().votes()).allMatch(m -> change.before.members().contains(m));
  }

  private void refuseSame(Change change) {
    List<NodeId> unchanged = change.joiningMembers.unchanged();
    if (unchanged.isEmpty()) {
      end(change, new ChangeOutcome.Refused(
          "this would change nothing: members, quorums and mode are already so"));
    } else if (change.since() >= SAME_STORE_NANOS) {
      end(change, new ChangeOutcome.Refused("this would change nothing: " + unchanged
          + " answers with the store that already has the vote"));
    } else {
      change.doing = "waiting for another store of " + unchanged;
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
  void cancel(Request request) {
    if (running != null && running.request == request && running.stage instanceof Preparing) {
      end(running, new ChangeOutcome.Refused("it was cancelled"));
    }
  }

  /** The reason why the change cannot be proposed yet; empty if there is none. */
  private String whatLacks(Change change) {
    if (!change.joiningMembers.ready()) {
      return change.joiningMembers.behind();
    }
    Configuration target = change.joiningMembers.resolved();
    return whoLacks(target, target.acceptors());
  }

  /** Empty if the acceptors are a quorum without the silent ones among {@code expected}. */
  private String whoLacks(Configuration target, Collection<NodeId> expected) {
    Set<NodeId> heard = new TreeSet<>(target.acceptors());
    heard.removeIf(id -> expected.contains(id) && !tracker.isAlive(id, SILENT_NANOS));
    QuorumSystem quorums = layers.quorums().apply(target);
    boolean alive = quorums.isReadQuorum(heard) && quorums.isWriteQuorum(heard);
    return alive ? "" : "of the acceptors " + target.acceptors() + " only " + heard
        + " answer, which is no quorum";
  }

  /**
   * If the change removes the leader, selects a remaining member that should lead first, if there
   * is one.
   */
  private Optional<NodeId> successorIfLeaderLeaves(Change change) {
    Configuration wanted = change.joiningMembers.wanted();
    if (wanted.mayLead(context.self())) {
      return Optional.empty();
    }
    List<NodeId> staying = new ArrayList<>(change.before.ids());
    staying.removeIf(id -> !wanted.mayLead(id) || !change.before.mayLead(id)
        || !tracker.isAlive(id, SILENT_NANOS));
    return staying.stream().max((a, b) -> tracker.decided(a).compareTo(tracker.decided(b)));
  }

  private void transferLeadership(Change change, NodeId successor) {
    context.log().info("handing leadership to " + successor + ", because the change removes"
        + " this node");
    layers.election().transferTo(successor);
    end(change, new ChangeOutcome.NotLeader(Optional.of(successor)));
  }

  private void propose(Change change) {
    Configuration target = change.joiningMembers.resolved();
    Era expected = layers.configurations().latestDecided();
    if (!expected.next().equals(change.makes)) {
      end(change, new ChangeOutcome.Refused(
          "another change was decided first, as era " + expected));
      return;
    }
    tracker.reachable(target);
    SubmitResult result = layers.broadcast().reconfigure(new Reconfigure(expected, target));
    if (result == SubmitResult.ACCEPTED) {
      change.stage = new Proposed(target, layers.consensus().ballot().orElseThrow());
      change.doing = "era " + change.makes + " is proposed";
    } else if (change.overdue()) {
      end(change, new ChangeOutcome.Refused("another change did not end in time"));
    }
  }

  /** A leader that was deposed and leads again must ask again. */
  private void awaitMaster(Change change, Configuration target) {
    change.doing = "era " + change.makes + " waits for the configuration master";
    SubmitResult result = layers.broadcast().reconfigure(
        new Reconfigure(change.expected, target));
    if (result == SubmitResult.NOT_LEADER) {
      end(change, new ChangeOutcome.NotLeader(layers.election().leader()));
    } else if (change.overdue()) {
      end(change, new ChangeOutcome.Indeterminate("the configuration master has not answered in"
          + " time; see whether era " + change.makes + " becomes active"));
    }
  }

  /**
   * Whether a change may begin that is necessary because acceptors do not answer. The service may
   * stand still without it. So a running change that cannot go on is ended in favour of it.
   */
  boolean canStartChange() {
    Change change = running;
    if (change != null) {
      outcomeIfStuck(change).ifPresent(outcome -> end(change, outcome));
    }
    return running == null;
  }

  private Optional<ChangeOutcome> outcomeIfStuck(Change change) {
    boolean decided = layers.configurations().latestDecided().compareTo(change.makes) >= 0;
    boolean byLog = layers.configurations().decidedByLog();
    if (!(change.stage instanceof Proposed proposed)) {
      // New members have their own time limit.
      String lacks = whoLacks(change.joiningMembers.wanted(), change.before.ids());
      return lacks.isEmpty() ? Optional.empty()
          : Optional.of(new ChangeOutcome.Refused(lacks + "; a change without the others follows"));
    } else if (byLog && !decided && !stillLeadsIn(proposed.ballot())) {
      return Optional.of(leadershipLost(change));
    } else if (!byLog && decided) {
      return Optional.of(new ChangeOutcome.Indeterminate("era " + change.makes
          + " is decided, but not all of its acceptors answer; a change without them follows"));
    }
    return Optional.empty();
  }

  private boolean stillLeadsIn(Ballot ballot) {
    return layers.consensus().ballot().filter(ballot::sameLeader).isPresent();
  }

  private static ChangeOutcome leadershipLost(Change change) {
    return new ChangeOutcome.Indeterminate("leadership was lost after the change was proposed;"
        + " see whether era " + change.makes + " becomes active");
  }

  private void awaitActive(Change change, Configuration target) {
    Configuration decided = layers.configurations().known(change.makes).orElse(null);
    if (!target.equals(decided)) {
      end(change, new ChangeOutcome.Refused("another change to era " + change.makes
          + " was chosen first"));
      return;
    }
    Set<NodeId> recorded = new TreeSet<>(target.acceptors());
    recorded.removeIf(id -> !tracker.recorded(id, change.makes));
    change.doing =
        "era " + change.makes + " is decided; " + recorded + " have recorded it as active";
    if (layers.quorums().apply(target).isWriteQuorum(recorded)) {
      var leaving = change.before.ids().stream()
          .filter(id -> target.member(id).isEmpty()).toList();
      end(change, new ChangeOutcome.Active(change.makes, target, leaving));
    } else if (change.overdue()) {
      end(change, new ChangeOutcome.Indeterminate("era " + change.makes
          + " is decided, but only " + recorded + " have recorded it in time"));
    } else if (layers.configurations().active().equals(change.makes) && target.members().stream()
        .anyMatch(m -> m.role() == Role.ACCEPTOR && !tracker.isAlive(m.id(), SILENT_NANOS))) {
      tracker.askAuxiliaries(recorded);
    }
  }

  private void end(Change change, ChangeOutcome outcome) {
    running = null;
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
    change.joiningMembers.uninvite();
    context.log().info(sentence(change, outcome));
    change.request.done(outcome);
  }

  private static String sentence(Change change, ChangeOutcome outcome) {
    if (outcome instanceof ChangeOutcome.Active active) {
      return "change of members finished: era " + active.era() + " has "
          + active.configuration().ids() + (active.safeToStop().isEmpty() ? ""
          : "; " + active.safeToStop() + " may be switched off");
    } else if (outcome instanceof ChangeOutcome.Refused refused) {
      return "change of members refused: " + refused.reason();
    } else if (outcome instanceof ChangeOutcome.Indeterminate unknown) {
      return "change of members not finished: " + unknown.reason();
    }
    return "change of members to era " + change.makes + " is left to the next leader";
  }
}
