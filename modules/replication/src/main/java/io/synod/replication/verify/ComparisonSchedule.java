package io.synod.replication.verify;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateComparison;
import io.synod.api.storage.SnapshotInfo;
import io.synod.peers.timing.Schedule;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.limits.ReplicationSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Decides when the replicas compare their states without an operator. It sets no deadline, so it
 * wakes no quiescent group. Loop thread only.
 */
final class ComparisonSchedule {
  /** So many times its cost must pass for each comparison. */
  private static final int PART_OF_TIME = 100;
  /** For the entry, the messages, and the rounds of a group that would otherwise rest. */
  private static final long FIXED_COST_NANOS = Duration.ofMillis(5).toNanos();
  /** An estimate for a state that was never hashed, or has grown since. */
  private static final long NANOS_PER_BYTE = 20;

  private final NodeContext context;
  private final MachineSide machine;
  private final StateVerifier verifier;
  private final OwnHashes own;
  private final Snapshots snapshots;
  private final Supplier<Collection<NodeId>> members;
  private final long everyNanos;
  /** Whether the operator has chosen the period, whatever it costs. */
  private final boolean isFixed;
  private Reason reason = Reason.NONE;
  private InstanceId startedAfter = InstanceId.NONE;
  /** These three concern the last comparison, whichever node has asked for it. */
  private InstanceId compared = InstanceId.NONE;
  private List<NodeId> replicas = List.of();
  private long lastNanos;
  private final ComparisonBudget budget;
  /** A leader pays before it asks, so that the groups of a host do not spend the same time. */
  private boolean isPaid;
  /** Only commands then cause comparisons, because the restart of a host wakes all its groups. */
  private final boolean isInHost;
  private Map<NodeId, String> lastMissing = new TreeMap<>();

  /** Why to compare, apart from commands; the most urgent one is last. */
  private enum Reason { NONE, NEW_STATE, RESULTS_DIFFER, MAY_BE_REPAIRED }

  ComparisonSchedule(NodeContext context, MachineSide machine, StateVerifier verifier,
      OwnHashes own, Snapshots snapshots, Supplier<Collection<NodeId>> members,
      Optional<ComparisonBudget> ofHost) {
    this.context = context;
    this.machine = machine;
    this.verifier = verifier;
    this.own = own;
    this.snapshots = snapshots;
    this.members = members;
    this.everyNanos = context.settings().nanos(ReplicationSettings.VERIFY_EVERY);
    this.isFixed = context.settings().has(ReplicationSettings.VERIFY_EVERY);
    this.budget = ofHost.orElseGet(() -> new ComparisonBudget(context.clock()::nanos));
    this.isInHost = ofHost.isPresent();
  }

  void start() {
    startedAfter = machine.state().lastCommand();
    reason = startedAfter.equals(InstanceId.NONE) ? Reason.NONE : Reason.NEW_STATE;
    lastNanos = now();
  }

  /** Whether states are compared without an operator. */
  boolean isOn() {
    return everyNanos > 0;
  }

  boolean isInHost() {
    return isInHost;
  }

  /** A peer has replayed its log or restored a snapshot. */
  void peerHasNewState() {
    raise(Reason.NEW_STATE);
  }

  void resultsDiffer(InstanceId upTo) {
    if (compared.before(upTo) && everyNanos > 0) {
      raise(Reason.RESULTS_DIFFER);
    }
  }

  /** This replica knows of a difference that may have ended. It asks also if it does not lead. */
  void mayBeRepaired() {
    raise(Reason.MAY_BE_REPAIRED);
  }

  private void raise(Reason other) {
    reason = other.compareTo(reason) > 0 ? other : reason;
  }

  /** An entry of the log has begun a comparison. */
  void begun() {
    reason = Reason.NONE;
    compared = machine.applied();
    replicas = List.copyOf(members.get());
    lastNanos = now();
    if (!isPaid) {
      budget.pay(price());
    }
    isPaid = false;
  }

  /** Called every second. */
  void check() {
    boolean hasReason = isFixed || reason != Reason.NONE && !isInHost || hasChanged();
    long nearest = everyNanos - Schedule.WATCH_NODE.nanos() / 2; // of these calls
    compareIf(hasReason && everyNanos > 0 && now() - lastNanos >= nearest);
  }

  /** The group is about to quiesce, so this may be the last chance for long. */
  void beforeRest() {
    boolean isDue = !isFixed && hasChanged();
    compareIf(isDue);
    if (isDue && own.isAsking() && own.mayBeOffered()) { // there may be no further round
      own.whenKnown(any -> beforeRest());
    }
  }

  /** After a failure the reason stays, and the status says why the log stands still. */
  private void compareIf(boolean isDue) {
    boolean isWanted = isUrgent() || isDue && verifier.leads() && (isFixed || isWorthIt());
    if (!isWanted || verifier.isBusy() || !verifier.isPossible()) {
      return;
    }
    if (isFixed || own.areOffered() && (isUrgent() || pays())) {
      verifier.verify(this::logGaps, failure -> {});
    }
  }

  private boolean pays() {
    isPaid = isPaid || budget.tryToPay(price());
    return isPaid;
  }

  private boolean isUrgent() {
    return reason == Reason.MAY_BE_REPAIRED || reason == Reason.RESULTS_DIFFER && verifier.leads();
  }

  /** A restart ends a debt, so a large state waits first. A view would keep a full disk full. */
  private boolean isWorthIt() {
    return (members.get().size() > 1 || hasLostMember()) && !snapshots.isDiskFull()
        && now() - lastNanos + ComparisonBudget.SAVED_NANOS >= price();
  }

  private boolean hasChanged() {
    InstanceId command = machine.state().lastCommand();
    return startedAfter.before(command) && !command.before(compared) || hasLostMember();
  }

  /** It may have been the one that differed. */
  private boolean hasLostMember() {
    return !members.get().containsAll(replicas);
  }

  /** The time that pays for one comparison. */
  private long price() {
    long bytes = snapshots.newest().map(SnapshotInfo::length).orElse(0L);
    long cost = FIXED_COST_NANOS + Math.max(own.usualNanos(), bytes * NANOS_PER_BYTE);
    return PART_OF_TIME * cost;
  }

  private void logGaps(StateComparison result) {
    if (isFixed && result.verdict() == StateComparison.Verdict.INCOMPLETE) {
      context.log().warn(result.describe());
    } else if (!result.missing().isEmpty() && !result.missing().equals(lastMissing)) {
      context.log().info(result.describe());
    }
    lastMissing = result.missing();
  }

  private long now() {
    return context.clock().nanos();
  }
}
