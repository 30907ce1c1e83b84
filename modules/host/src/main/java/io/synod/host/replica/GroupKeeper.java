package io.synod.host.replica;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.message.HostMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.SitePath;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.Revision;
import io.synod.node.NodeCore;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.reconfig.change.ChangeRequest;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.reconfig.rules.Suspension;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * At the leader of a group: gives it the configuration that the directory wants, and tells the
 * placement service when the replicas that leave are no longer needed.
 *
 * <p>The entry may be old. So the keeper notes the last era, lets the placement service confirm the
 * target, and changes only that era. A target that replaces an unsettled one has a replica that the
 * noted era lacks, so the group can settle on it only in a later era. Hence no change names a
 * replica that is already retired. If the new target lacks such a replica,
 * {@link Revision#needsEra} says so, and the keeper makes a later era with the same members.
 */
final class GroupKeeper {
  /** The placement service hears of a complete era a moment after the group. */
  private static final long SETTLE_AGAIN_NANOS = 2 * Schedule.QUICK_ROUND_NANOS;
  /** A founder gets its vote by itself, so thousands of new groups need no change for that. */
  private static final long FOUNDING_NANOS = 3 * Durations.RESEND_MAX;
  /** A change is refused while that of an earlier leader or target ends. */
  private static final int USUAL_REFUSALS = 4;

  private final NodeCore core;
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final TotalOrderBroadcast broadcast;
  private final HostLink host;
  private GroupEntry entry;
  /** The last era that was found to be as this entry wants it, or null. */
  private Configuration onTarget;
  private boolean waiting;
  private long nextTry;
  /** The target of a change that runs. */
  private Optional<List<Long>> changingTo = Optional.empty();
  /** What was decided when the members were first seen to be those of this era. */
  private Optional<Map.Entry<Era, InstanceId>> reached = Optional.empty();
  private OptionalLong withoutVoteSince = OptionalLong.empty();
  /**
   * The last revision for which this replica has made the era that {@link Revision#needsEra} asks
   * for.
   */
  private long fenced;
  private long refusals;
  private String lastRefusal = "";

  GroupKeeper(NodeCore core, NodeContext context, ConfigurationSource configurations,
      TotalOrderBroadcast broadcast, HostLink host, GroupEntry entry) {
    this.core = core;
    this.context = context;
    this.configurations = configurations;
    this.broadcast = broadcast;
    this.host = host;
    this.entry = entry;
    this.nextTry = now();
  }

  void assign(GroupEntry newer) {
    entry = newer;
    onTarget = null;
    if (changingTo.filter(target -> !target.equals(newer.target())).isPresent()) {
      core.members().cancel(result -> {});
    }
  }

  /** Whether the node must stay awake for a change of members. */
  boolean isMoving() {
    return waiting || broadcast.leading()
        && (entry.layout().moving() || withoutVoteSince.isPresent() || !isOnTarget());
  }

  /** Why a new shape is not reached, or empty. An earlier release would take it for a failure. */
  String obstacle() {
    return entry.revision().isPresent() && broadcast.leading() && !isOnTarget()
        ? lastRefusal : "";
  }

  /** Called regularly while the node is awake. */
  void check(Predicate<NodeId> reachable) {
    if (!broadcast.leading()) {
      withoutVoteSince = OptionalLong.empty();
      return;
    } else if (waiting || now() - nextTry < 0) {
      return;
    }
    Optional<Member> emptied = emptiedMember(reachable);
    if (!isOnTarget()) {
      confirmAndChange();
    } else if (emptied.isPresent()) {
      change(configurations.current(), entry,
          new Change.Replace(emptied.get().id(), Seat.of(emptied.get()))::applyTo);
    } else if (entry.revision().filter(its -> its.needsEra() && its.number() != fenced)
        .isPresent()) {
      fence(entry.revisionNumber());
    } else if (entry.layout().moving()) {
      settleIfCopied();
    }
  }

  /**
   * Makes an era with the same members, after which no change towards an earlier target can
   * succeed.
   */
  private void fence(long revision) {
    waiting = true;
    core.members().coordinator().change(configurations.current(), lastEra(), new ChangeRequest() {
      @Override
      public boolean needsEra() {
        return true;
      }

      @Override
      public void done(ChangeOutcome outcome) {
        if (outcome instanceof ChangeOutcome.Active && broadcast.leading()) {
          fenced = revision;
        }
        GroupKeeper.this.done(fenced == revision ? 0 : Durations.RESEND_MAX);
      }
    });
  }

  /**
   * A member that runs with a new store, which the directory cannot notice: its host has started
   * with an old copy from before the replica was made, or was emptied before it first registered.
   * Or it crashed before it had recorded a new replica that passive acceptors had already met.
   */
  private Optional<Member> emptiedMember(Predicate<NodeId> reachable) {
    Optional<Member> found = configurations.activeConfiguration().members().stream()
        .filter(member -> reachable.test(member.id()) && core.members().isWithoutVote(member))
        .findFirst();
    withoutVoteSince =
        found.isEmpty() ? OptionalLong.empty() : OptionalLong.of(withoutVoteSince.orElse(now()));
    return found.filter(
        member -> entry.isMaster() || now() - withoutVoteSince.getAsLong() >= FOUNDING_NANOS);
  }

  private Configuration lastEra() {
    return configurations.configuration(configurations.current());
  }

  /** Suspended members are no difference: the group gives them their votes back by itself. */
  private boolean isOnTarget() {
    Configuration last = lastEra();
    if (!last.equals(onTarget)) {
      Configuration wanted = entry.wantedAfter(last, configurations.decidedByLog());
      if (!places(wanted).equals(places(last)) || !wanted.members(last.members()).equals(last)) {
        return false;
      }
      onTarget = last;
    }
    return true;
  }

  private static List<String> places(Configuration configuration) {
    return configuration.members().stream().map(m -> SitePath.prefix(m.site()) + m.id()).toList();
  }

  private void confirmAndChange() {
    Era era = configurations.current();
    GroupEntry target = entry;
    waiting = true;
    host.ask(HostMessage.Call.Kind.QUERY, new Order.Confirm(target.id(), target.target()),
        answer -> {
          if (answer.status() == HostMessage.Answer.Status.DONE) {
            change(era, target,
                last -> target.wantedAfter(last, configurations.decidedByLog(last)));
          } else {
            done(Durations.RESEND_MAX);
          }
        });
  }

  private void change(Era era, GroupEntry target, UnaryOperator<Configuration> change) {
    waiting = true;
    changingTo = Optional.of(target.target());
    core.members().client().change(Optional.of(era),
        target.shape().label() + " at " + target.layout().hosts(), change, new Changed(era));
  }

  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  private final class Changed implements ReconfigurationClient.Listener {
    private final Era before;

    Changed(Era before) {
      this.before = before;
    }

    @Override
    public void doing(String what) {}

    @Override
    public void done(ChangeOutcome outcome) {
      changingTo = Optional.empty();
      boolean hasChanged = outcome instanceof ChangeOutcome.Active now && !now.era().equals(before);
      GroupKeeper.this.done(hasChanged ? 0 : Durations.RESEND_MAX);
      refusals = outcome instanceof ChangeOutcome.Refused ? refusals + 1 : 0;
      lastRefusal = outcome instanceof ChangeOutcome.Refused last
          ? "the change is refused, and tried again: " + last.reason() : "";
      if (outcome instanceof ChangeOutcome.Refused refused && refusals >= USUAL_REFUSALS
          && Long.bitCount(refusals) == 1) {
        context.log().warn("the move to " + entry.layout().hosts() + " is tried again: "
            + refused.reason());
      }
    }
  }

  /**
   * The replicas that leave may go when the last era is active, and each of its replicas votes, has
   * recorded it, and has the log up to then on its disk.
   */
  private void settleIfCopied() {
    Era era = configurations.current();
    if (!era.equals(configurations.active())) {
      return;
    }
    if (reached.filter(seen -> seen.getKey().equals(era)).isEmpty()) {
      reached = Optional.of(Map.entry(era, broadcast.decided()));
    }
    InstanceId upTo = reached.orElseThrow().getValue();
    Configuration members = lastEra();
    if (members.learners().stream().allMatch(id -> !Suspension.of(members, id) && has(id, upTo))) {
      Order settle = new Order.Settle(entry.id(), entry.target());
      waiting = true;
      broadcast.markDecided();
      context.effects().afterSync(() -> host.ask(HostMessage.Call.Kind.COMMAND, settle,
          answer -> done(answer.status() == HostMessage.Answer.Status.DONE
              ? Durations.RESEND_MAX : SETTLE_AGAIN_NANOS)));
    }
  }

  private boolean has(NodeId id, InstanceId upTo) {
    return id.equals(context.self()) || broadcast.progressOf(id)
        .filter(report -> report.active().equals(configurations.active())
            && !report.decided().before(upTo)).isPresent();
  }

  private void done(long pauseNanos) {
    waiting = false;
    nextTry = now() + pauseNanos;
  }

  private long now() {
    return context.clock().nanos();
  }
}
