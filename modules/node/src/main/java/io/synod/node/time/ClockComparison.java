package io.synod.node.time;

import static io.synod.node.time.LogClock.MILLI;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Compares the wall clocks of the replicas with each other, and with the log time. */
final class ClockComparison {
  /** A log time that is wrong by more than this is reported. */
  private static final long REPORTED_MILLIS = 60_000;

  private final NodeContext context;
  private final Replicas replicas;
  private final LogClock clock;
  private final PeerClocks peers;
  private final Set<NodeId> wrong = new TreeSet<>();
  private boolean clocksDiffer;
  private boolean timeIsOff;

  ClockComparison(NodeContext context, Replicas replicas, LogClock clock, PeerClocks peers) {
    this.context = context;
    this.replicas = replicas;
    this.clock = clock;
    this.peers = peers;
  }

  /**
   * Corrects the log time towards the time on which most clocks agree, and reports the other
   * clocks.
   */
  void compare(boolean leads, long now) {
    long own = context.clock().wallMillis();
    List<ClockReading> clocks = new ArrayList<>();
    clocks.add(new ClockReading(context.self(), own, ClockReading.TOLERANCE_MILLIS));
    List<NodeId> counted = replicas.all();
    peers.replies().forEach((node, answer) -> {
      long half = answer.halfTripNanos();
      if (counted.contains(node) && now - answer.atNanos() < PeerTime.FRESH_NANOS) {
        clocks.add(new ClockReading(
            node, answer.time().wallMillis() + (now - answer.atNanos() + half) / MILLI,
            ClockReading.TOLERANCE_MILLIS + half / MILLI));
      }
    });
    Optional<ClockReading.Agreement> agreement = ClockReading.agreement(clocks,
        replicas.majority());
    if (agreement.isPresent()) {
      long real = agreement.get().has(clocks.get(0)) ? own : agreement.get().middle();
      clock.setRealTime(real, now);
      reportWrong(clocks, agreement.get(), leads);
      reportTime(clock.read(now) - real, leads);
    } else {
      clock.clearRealTime();
    }
    boolean differ = agreement.isEmpty() && clocks.size() >= replicas.majority();
    if (differ && !clocksDiffer && leads) {
      context.log().warn("no majority of the replicas' clocks agrees: "
          + ClockReading.differences(clocks)
          + ". The log time advances, but is not corrected. Set the clocks right");
    }
    clocksDiffer = differ;
  }

  /** Each node reports its own clock, and the leader reports all of them. */
  private void reportWrong(
      List<ClockReading> clocks, ClockReading.Agreement agreement, boolean leads) {
    for (ClockReading each : clocks) {
      boolean right = agreement.has(each);
      if (right && wrong.remove(each.node())) {
        context.log().info("the clock of " + each.node() + " is right again");
      } else if (!right && (leads || each.node().equals(context.self()))
          && wrong.add(each.node())) {
        context.log().warn("the clock of " + each.node() + " is "
            + ClockReading.difference(each.millis() - agreement.middle())
            + " those of most replicas. This has"
            + " no effect on keys and leases, but set it right: is NTP running there?");
      }
    }
  }

  private void reportTime(long aheadMillis, boolean leads) {
    boolean off = clock.running() && Math.abs(aheadMillis) > REPORTED_MILLIS;
    if (off && !timeIsOff && leads) {
      context.log().warn("the log time is " + ClockReading.difference(aheadMillis)
          + " the clocks of the"
          + " replicas, and is corrected slowly. If a clock was set wrong, set it right");
    }
    timeIsOff = off;
  }
}
