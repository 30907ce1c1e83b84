package io.synod.replication.machine;

import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.ReplicationMessage.MachineProgress;
import io.synod.api.message.ReplicationMessage.MachineReport;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.fitness.MemberFacts.Machine;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tells the other replicas while this one lags or takes a snapshot, and keeps what they tell. A
 * replica that keeps up sends nothing unless it is asked. Loop thread only.
 */
public final class MachineReports {
  /** A state machine lags if it is so far behind. Overload alone causes less: see Throttle. */
  public static final long LAG_NANOS = Duration.ofSeconds(2).toNanos();
  /**
   * A replica reports its lag from this value on, well before {@link #LAG_NANOS}. So a leader knows
   * when its peers are as slow as it is, and stays.
   */
  public static final long NOTABLE_NANOS = LAG_NANOS / 4;
  /** A snapshot that goes on is announced within this time. */
  public static final long LOOK_NANOS = Durations.REPORT;
  private static final long REPEAT_NANOS = 5 * LOOK_NANOS;
  private static final long VALID_NANOS = 4 * REPEAT_NANOS;
  private static final MachineReport NOTHING = new MachineReport(false, false);

  private final NodeContext context;
  private final MachineCalls calls;
  private final Supplier<InstanceId> applied;
  private final Formats formats;
  private final Supplier<Collection<NodeId>> replicas;
  private final Supplier<Collection<NodeId>> rivals;
  private final Map<NodeId, Stamped<MachineReport>> heard = new TreeMap<>();
  private final Map<NodeId, Stamped<MachineReport>> told = new TreeMap<>();
  private final Map<NodeId, Stamped<MachineProgress>> progress = new TreeMap<>();
  private final Map<NodeId, LagTrend> trends = new TreeMap<>();
  private boolean takesSnapshot;
  private boolean isLooking;

  private record Stamped<T>(T report, long nanos) {}

  /** {@code rivals} are the replicas that vote or may lead, and that this one hears or is. */
  public MachineReports(NodeContext context, MachineCalls calls, Supplier<InstanceId> applied,
      Formats formats, Supplier<Collection<NodeId>> replicas,
      Supplier<Collection<NodeId>> rivals) {
    this.context = context;
    this.calls = calls;
    this.applied = applied;
    this.formats = formats;
    this.replicas = replicas;
    this.rivals = rivals;
  }

  public void takesSnapshot(boolean now) {
    takesSnapshot = now;
    endOfTurn();
  }

  /** Schedules the next report with an exact timer: the rounds of a group are too far apart. */
  public void endOfTurn() {
    if (!isLooking && (takesSnapshot || !calls.isIdle() || !told.isEmpty())) {
      isLooking = true;
      TimerKind.DEADLINE.after(context.timers(), LOOK_NANOS, this::look);
    }
  }

  private void look() {
    isLooking = false;
    MachineReport own = new MachineReport(calls.lagNanos() >= NOTABLE_NANOS, takesSnapshot);
    if (own.equals(NOTHING)) {
      told.keySet().forEach(peer -> context.effects().sendNow(peer, NOTHING));
      told.clear();
    } else {
      replicas.get().stream().filter(id -> !id.equals(context.self())).forEach(id -> tell(id, own));
    }
  }

  private void tell(NodeId peer, MachineReport own) {
    Stamped<MachineReport> last = told.get(peer);
    if ((last == null || !last.report().equals(own) || age(last) >= REPEAT_NANOS)
        && formats.peerReads(peer, Feature.MACHINE_REPORTS)) {
      told.put(peer, new Stamped<>(own, context.clock().nanos()));
      if (own.lags()) {
        tellProgress(peer);
      }
      context.effects().sendNow(peer, own);
    }
  }

  /** Tells that node how far this state machine is. */
  public void tellProgress(NodeId peer) {
    if (formats.peerReads(peer, Feature.MACHINE_PROGRESS)) {
      context.effects().sendNow(peer, ownProgress());
    }
  }

  private MachineProgress ownProgress() {
    return new MachineProgress(applied.get(), lagNanos());
  }

  /**
   * Whether a state machine is behind, and catches up only if the log grows more slowly. That is
   * assumed of each node in {@code joining} that is no replica yet. Of a replica it is known if its
   * lag stands still; so one that is slower than the others, or hangs, does not slow them down.
   */
  public boolean doesAnyNeedRest(Collection<NodeId> joining) {
    return !heard.isEmpty() && heard.keySet().stream().anyMatch(id -> factOf(id) == Machine.BEHIND
        && (replicas.get().contains(id) ? trends.get(id) instanceof LagTrend.NeedsRest
            : joining.contains(id)));
  }

  public void onProgress(NodeId from, MachineProgress report) {
    long now = context.clock().nanos();
    progress.values().removeIf(last -> age(last) > VALID_NANOS);
    trends.keySet().retainAll(progress.keySet());
    progress.put(from, new Stamped<>(report, now));
    trends.compute(from, (peer, trend) -> trend == null
        ? new LagTrend.Watched(report.lagNanos(), now) : trend.with(report.lagNanos(), now));
  }

  /**
   * How the state machine of that replica is, as far as it says so unasked. It is behind only if
   * another one does much better: a cluster in which all are slow alike still serves.
   */
  public Machine factOf(NodeId replica) {
    if (!lags(replica)) {
      return Machine.KEEPS_UP;
    }
    return lagOf(replica) >= bearableLag(best()) ? Machine.BEHIND : Machine.BUSY;
  }

  /**
   * The state of the machine of {@code replica}, for a request that was made {@code nanosAgo}.
   * Silence proves nothing then: a replica that has just got a long log does not know yet that it
   * lags.
   *
   * @param decidedAgo how far the log was decided some nanoseconds ago
   */
  public Machine factSince(NodeId replica, long nanosAgo, LongFunction<InstanceId> decidedAgo) {
    Optional<Stamped<MachineProgress>> answer = recentProgress(replica)
        .filter(last -> age(last) <= nanosAgo || replica.equals(context.self()));
    Machine unasked = factOf(replica);
    if (answer.isEmpty()) {
      return unasked == Machine.BEHIND || formats.peerLacks(replica, Feature.MACHINE_PROGRESS)
          ? unasked : Machine.UNKNOWN;
    }
    MachineProgress report = answer.get().report();
    NodeId best = best();
    boolean lacksDecided = report.applied()
        .before(decidedAgo.apply(Math.min(nanosAgo, LAG_NANOS + age(answer.get()))));
    boolean trailsBest = !lags(best) || recentProgress(best)
        .filter(its -> report.applied().before(its.report().applied())).isPresent();
    return lacksDecided && trailsBest || report.lagNanos() >= bearableLag(best)
        ? Machine.BEHIND : unasked;
  }

  private NodeId best() {
    return rivals.get().stream().min(Comparator.comparingLong(this::lagOf)).orElse(context.self());
  }

  private long bearableLag(NodeId best) {
    return Math.max(LAG_NANOS, 2 * lagOf(best));
  }

  /** An earlier release does not say how far it lags. If this one lags too, that is overload. */
  private long lagOf(NodeId replica) {
    return !lagsNotably(replica) ? 0 : recentProgress(replica).map(last -> last.report().lagNanos())
        .orElseGet(() -> lagsNotably(context.self()) ? lagNanos() : LAG_NANOS);
  }

  private Optional<Stamped<MachineProgress>> recentProgress(NodeId replica) {
    return replica.equals(context.self())
        ? Optional.of(new Stamped<>(ownProgress(), context.clock().nanos()))
        : Optional.ofNullable(progress.get(replica)).filter(last -> age(last) <= VALID_NANOS);
  }

  public void onReport(NodeId from, MachineReport report) {
    if (report.equals(NOTHING)) {
      heard.remove(from);
    } else {
      heard.put(from, new Stamped<>(report, context.clock().nanos()));
    }
  }

  /** Whether the state machine of that replica lags, as far as this one knows. */
  public boolean lags(NodeId replica) {
    return replica.equals(context.self())
        ? calls.lagNanos() >= LAG_NANOS : says(replica, MachineReport::lags);
  }

  /**
   * Whether {@code replica} lags by {@link #NOTABLE_NANOS}, the threshold of the reports. So all
   * replicas get the same answer.
   */
  public boolean lagsNotably(NodeId replica) {
    return replica.equals(context.self()) ? lagNanos() >= NOTABLE_NANOS : lags(replica);
  }

  /** The lag of this replica. */
  public long lagNanos() {
    return calls.lagNanos();
  }

  public boolean isPeerTakingSnapshot() {
    return heard.keySet().stream().anyMatch(peer -> says(peer, MachineReport::takesSnapshot));
  }

  private boolean says(NodeId peer, Predicate<MachineReport> fact) {
    Stamped<MachineReport> last = heard.get(peer);
    return last != null && age(last) <= VALID_NANOS && fact.test(last.report());
  }

  private long age(Stamped<?> stamped) {
    return context.clock().nanos() - stamped.nanos();
  }
}
