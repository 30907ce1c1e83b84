package io.synod.reconfig.automatic;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.reconfig.change.ChangeRequest;
import io.synod.reconfig.change.ChangeRequest.Kind;
import io.synod.reconfig.change.ChangeSettings;
import io.synod.reconfig.change.ReconfigurationCoordinator;
import io.synod.reconfig.change.Suspension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Changes of members that the leader makes without a request. Loop thread only.
 *
 * <p>Quorums {@code cheap} (Cheap Paxos), and {@code all} with a master (Vertical Paxos): an
 * acceptor that has failed is {@linkplain Suspension suspended}, also in an era that is not active
 * yet. It gets its vote back when it has caught up. Other learners are left alone. Quorums
 * {@code diskless}: when a member that has lost its memory has caught up, the next configuration
 * names its new store, and it counts as one that never crashed.
 */
public final class AutomaticReconfigurer {
  private static final String DISKLESS = "diskless";

  /** No vote is given back for this time after a change. A suspension never waits. */
  private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  private final NodeContext context;
  private final ProtocolStack layers;
  private final ActiveConfiguration tracker;
  private final ReconfigurationCoordinator coordinator;
  private final Attendance attendance;
  private final long cheapTimeout;
  private final long masterTimeout;
  private final boolean autoRejoin;
  private boolean checking;
  private boolean confirming;
  private boolean isNewLeader;
  private long changedAt;
  private long pendingNanos;
  private Ballot ledIn = Ballot.BOTTOM;

  /** The change that was started last; the coordinator may have ended it. */
  private Optional<Request> started = Optional.empty();

  /** A change that should be made. */
  private record Due(Kind kind, Era expected, Configuration wanted, String why) {}

  public AutomaticReconfigurer(
      NodeContext context, ProtocolStack layers, ActiveConfiguration tracker,
      ReconfigurationCoordinator coordinator) {
    this.context = context;
    this.layers = layers;
    this.tracker = tracker;
    this.coordinator = coordinator;
    this.attendance = new Attendance(context, layers, tracker);
    this.cheapTimeout = context.settings().nanos(ChangeSettings.CHEAP_FAILURE_TIMEOUT);
    this.masterTimeout = context.settings().nanos(ChangeSettings.MASTER_FAILURE_TIMEOUT);
    this.autoRejoin = context.settings().get(ChangeSettings.DISKLESS_AUTO_REJOIN);
    this.changedAt = context.clock().nanos();
  }

  /** The configuration may have changed: starts the periodic check if it is needed. */
  public void check() {
    if (!checking && (timeout() > 0 || rejoins())
        && layers.configurations().activeConfiguration().mayLead(context.self())) {
      checking = true;
      context.timers().after(Attendance.CHECK_NANOS, this::tick);
    }
  }

  /** The last era, which need not be active. */
  private Era era() {
    return Era.max(layers.configurations().active(), layers.configurations().latestDecided());
  }

  private boolean isPending() {
    return !era().equals(layers.configurations().active());
  }

  private Configuration last() {
    return layers.configurations().configuration(era());
  }

  /** The time after which an acceptor that has failed is suspended; 0 for never. */
  private long timeout() {
    String quorum = last().quorum();
    boolean vertical = quorum.equals(Suspension.ALL) && !layers.configurations().decidedByLog();
    return quorum.equals(Suspension.CHEAP) ? cheapTimeout : vertical ? masterTimeout : 0;
  }

  /** The name may be followed by parameters. */
  private boolean rejoins() {
    return autoRejoin && last().quorum().startsWith(DISKLESS);
  }

  private void tick() {
    checking = false;
    isNewLeader = false;
    pendingNanos = isPending() ? pendingNanos + Attendance.CHECK_NANOS : 0;
    attendance.check(last(), timeout());
    startIfDue();
    check();
  }

  /**
   * A node that has begun to lead acts as soon as it can. Until the next check, a rival that
   * reaches the same acceptor could depose it, again and again.
   */
  public void endOfTurn() {
    if (checking && layers.broadcast().leading()) {
      Ballot ballot = layers.consensus().ballot().orElse(ledIn);
      if (!ballot.sameLeader(ledIn)) {
        ledIn = ballot;
        isNewLeader = true;
        coordinator.onProgress(); // ends a change of the ballot before
      }
      if (isNewLeader) {
        startIfDue();
      }
    }
  }

  private void startIfDue() {
    Optional<Due> due = due();
    // A change that still waits for members may have been overtaken by their failure or return.
    started.filter(request -> !due.equals(Optional.of(request.change)))
        .ifPresent(coordinator::cancel);
    due.filter(change -> coordinator.canStart(change.kind(), change.wanted())).ifPresent(change -> {
      if (change.kind() == Kind.SUSPEND && layers.configurations().decidedByLog()) {
        startWhenQuorumAnswers();
      } else {
        start(change);
      }
    });
  }

  /**
   * A leader in a minority must not propose to continue without the others. If one auxiliary voted
   * for this, the majority would have to read the proposed configuration, and could not reach it.
   */
  private void startWhenQuorumAnswers() {
    if (!confirming) {
      confirming = true;
      layers.broadcast().readIndex(index -> {
        confirming = false;
        due().filter(change -> index >= 0 && coordinator.canStart(change.kind(), change.wanted()))
            .ifPresent(this::start);
      });
    }
  }

  private void start(Due change) {
    context.log().info("changing the roles, because " + change.why());
    started = Optional.of(new Request(change));
    coordinator.change(change.expected(), change.wanted(), started.get());
  }

  private Optional<Due> due() {
    if (!layers.broadcast().leading() || !era().equals(layers.configurations().current())
        || attendance.awaitsFounders(timeout())) {
      return Optional.empty();
    }
    boolean settled = !isPending() && context.clock().nanos() - changedAt >= PAUSE_NANOS;
    return suspension().or(() -> settled ? restoration() : Optional.empty());
  }

  private Optional<Due> suspension() {
    long timeout = timeout();
    List<String> reasons = new ArrayList<>();
    List<Member> members = new ArrayList<>(last().members());
    members.replaceAll(member -> {
      String failure = timeout > 0 && member.role() == Role.ACCEPTOR
          ? attendance.failure(member, timeout) : "";
      if (failure.isEmpty()) {
        return member;
      }
      reasons.add(member.id() + " " + failure);
      return Suspension.suspend(member);
    });
    if (!hasAcceptor(members)) {
      members.replaceAll(member -> isRestorable(member) ? Suspension.restore(member) : member);
    }
    if (!reasons.isEmpty() && pendingNanos >= Attendance.MUTE_TIMEOUTS * timeout) {
      keepOnlyHolders(members, reasons);
    }
    // A leader that is leaving must not hand everything to acceptors that may just have failed.
    return members.stream().anyMatch(m -> m.role() == Role.ACCEPTOR && attendance.isPresent(m))
        ? due(Kind.SUSPEND, members, reasons) : Optional.empty();
  }

  /**
   * A pending era is replaced only by acceptors that have answered its leader. One that a rival
   * binds with a lease never does, and no leadership lasts long enough to call it mute.
   */
  private void keepOnlyHolders(List<Member> members, List<String> reasons) {
    List<Member> kept = new ArrayList<>(members);
    kept.replaceAll(member -> member.role() == Role.ACCEPTOR && !member.id().equals(context.self())
        ? Suspension.suspend(member) : member);
    if (!mayReplace(kept)) {
      return;
    }
    for (int i = 0; i < members.size(); i++) {
      Member suspended = kept.set(i, members.get(i));
      if (!mayReplace(kept)) {
        kept.set(i, suspended);
        members.set(i, suspended);
        reasons.add(suspended.id() + " does not vote");
      }
    }
  }

  private boolean mayReplace(List<Member> members) {
    return hasAcceptor(members) && layers.consensus().mayReplacePendingEra(last().members(members));
  }

  /** A leader that is leaving may find that all acceptors of the next era have failed. */
  private static boolean hasAcceptor(List<Member> members) {
    return members.stream().anyMatch(member -> member.role() == Role.ACCEPTOR);
  }

  private Optional<Due> restoration() {
    List<String> reasons = new ArrayList<>();
    List<Member> members = new ArrayList<>(last().members());
    members.replaceAll(member -> {
      boolean restored = isRestorable(member);
      if (restored || hasRejoined(member)) {
        reasons.add(member.id() + " answers again and has caught up");
      }
      return restored ? Suspension.restore(member) : member;
    });
    return due(Kind.RESTORE, members, reasons);
  }

  private boolean isRestorable(Member member) {
    return timeout() > 0 && Suspension.of(last(), member.id()) && attendance.isBack(member)
        && tracker.couldVote(member.id());
  }

  /** It may have to say so itself: a leader with a new store need not have met its old one. */
  private boolean hasRejoined(Member member) {
    return rejoins() && member.role().votes() && tracker.isWithoutVote(member)
        && attendance.isBack(member);
  }

  private Optional<Due> due(Kind kind, List<Member> members, List<String> reasons) {
    return reasons.isEmpty() ? Optional.empty()
        : Optional.of(new Due(kind, era(), last().members(members), String.join(", ", reasons)));
  }

  private final class Request implements ChangeRequest {
    private final Due change;

    Request(Due change) {
      this.change = change;
    }

    @Override
    public Kind kind() {
      return change.kind();
    }

    @Override
    public void done(ChangeOutcome outcome) {
      changedAt = context.clock().nanos();
    }
  }
}
