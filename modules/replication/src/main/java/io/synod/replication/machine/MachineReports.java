package io.synod.replication.machine;

import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.ReplicationMessage.MachineReport;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tells the other replicas while this one lags or takes a snapshot, and keeps what they tell. A
 * replica that keeps up sends nothing. Loop thread only.
 */
public final class MachineReports {
  /** A state machine lags if it is so far behind. Overload alone causes less: see Throttle. */
  public static final long LAG_NANOS = Duration.ofSeconds(2).toNanos();
  /** Peers say so much earlier. So a leader that is as slow as they are knows that, and stays. */
  public static final long NOTABLE_NANOS = LAG_NANOS / 4;
  /** A snapshot that goes on is announced within this time. */
  public static final long LOOK_NANOS = Durations.REPORT;
  private static final long REPEAT_NANOS = 5 * LOOK_NANOS;
  private static final long VALID_NANOS = 4 * REPEAT_NANOS;
  private static final MachineReport NOTHING = new MachineReport(false, false);

  private final NodeContext context;
  private final MachineCalls calls;
  private final Formats formats;
  private final Supplier<Collection<NodeId>> replicas;
  private final Map<NodeId, Stamped> heard = new TreeMap<>();
  private final Map<NodeId, Stamped> told = new TreeMap<>();
  private boolean takesSnapshot;
  private boolean isLooking;

  private record Stamped(MachineReport report, long nanos) {}

  public MachineReports(NodeContext context, MachineCalls calls, Formats formats,
      Supplier<Collection<NodeId>> replicas) {
    this.context = context;
    this.calls = calls;
    this.formats = formats;
    this.replicas = replicas;
  }

  public void takesSnapshot(boolean now) {
    takesSnapshot = now;
    endOfTurn();
  }

  /** With an exact timer, because the rounds of a group are too far apart. */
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
    Stamped last = told.get(peer);
    if ((last == null || !last.report().equals(own) || age(last) >= REPEAT_NANOS)
        && formats.peerReads(peer, Feature.MACHINE_REPORTS)) {
      told.put(peer, new Stamped(own, context.clock().nanos()));
      context.effects().sendNow(peer, own);
    }
  }

  public void onReport(NodeId from, MachineReport report) {
    if (report.equals(NOTHING)) {
      heard.remove(from);
    } else {
      heard.put(from, new Stamped(report, context.clock().nanos()));
    }
  }

  /** Whether the state machine of that replica lags, as far as this one knows. */
  public boolean lags(NodeId replica) {
    return replica.equals(context.self())
        ? calls.lagNanos() >= LAG_NANOS : says(replica, MachineReport::lags);
  }

  /** The same with the threshold of the reports, so that all replicas get the same answer. */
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
    Stamped last = heard.get(peer);
    return last != null && age(last) <= VALID_NANOS && fact.test(last.report());
  }

  private long age(Stamped stamped) {
    return context.clock().nanos() - stamped.nanos();
  }
}
