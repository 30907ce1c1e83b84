package io.synod.node.time;

import static io.synod.node.time.LogClock.MILLI;

import io.synod.api.message.ReplicationMessage.TimeReply;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds out from the wall clocks how much time has passed while a quorum was stopped. */
final class TimeAfterRestart {
  /** How long a new leader waits for more clocks after a restart, while no majority agrees. */
  private static final long CLOCK_WAIT_NANOS = 10 * Schedule.ADVANCE_LOG_TIME.nanos();

  private final NodeContext context;
  private final Replicas replicas;
  private final LogClock clock;
  private final StoredOffset offset;
  private final PeerClocks peers;
  private final Predicate<Member> hasLostStore;
  private Era eraAtStart = Era.ZERO;

  TimeAfterRestart(NodeContext context, Replicas replicas, LogClock clock, StoredOffset offset,
      PeerClocks peers, Predicate<Member> hasLostStore) {
    this.context = context;
    this.replicas = replicas;
    this.clock = clock;
    this.offset = offset;
    this.peers = peers;
    this.hasLostStore = hasLostStore;
  }

  void start() {
    eraAtStart = replicas.era();
  }

  /**
   * A quorum has restarted, and no node that answers knows how long it was stopped. Each clock
   * shows how much time has passed. Uses the shortest time among the clocks that agree, or among
   * all clocks if there is no agreement. Only nodes that are certain can agree; in a new cluster
   * there are none, and all count.
   *
   * @return false if more answers are needed
   */
  boolean resume(long leadsSince, long now) {
    Set<NodeId> answered = new TreeSet<>(List.of(context.self()));
    List<NodeId> heard = peers.answeredSince(leadsSince).filter(replicas.all()::contains).toList();
    heard.stream().filter(node -> isCurrent(peers.replies().get(node).time(), now))
        .forEach(answered::add);
    List<ClockReading> shown = shown(answered, now, false);
    List<ClockReading> certain = shown(answered, now, true);
    if (certain.isEmpty() && replicas.eraBefore().isPresent()
        && now - leadsSince < CLOCK_WAIT_NANOS) {
      return false; // the replicas of the era before may know the time
    }
    Optional<ClockReading.Agreement> agreement =
        ClockReading.agreement(certain.isEmpty() ? shown : certain, replicas.majority());
    // A node that has just become uncertain may be the only one that knows of lost time.
    boolean counts = agreement.isPresent() && (!certain.isEmpty() || offset.isEmpty());
    // If other leaders may have been elected without a majority of the replicas, all are asked.
    boolean agreed = counts && !replicas.areQuorum(List.of());
    // Peers whose answers an entry has outdated get the same time to answer again.
    boolean waited = now - leadsSince >= CLOCK_WAIT_NANOS && replicas.areQuorum(answered)
        && (answered.containsAll(heard) || clock.age(now) >= CLOCK_WAIT_NANOS);
    if (!agreed && !waited && answered.size() < replicas.all().size()) {
      return false;
    }
    long shortest = shown.stream().filter(r -> !counts || agreement.get().has(r))
        .mapToLong(ClockReading::millis).min().orElseThrow();
    if (agreement.isEmpty() && shown.size() > 1) {
      context.log().warn("after the restart no majority of the clocks agrees on how much time"
          + " has passed: " + ClockReading.differences(shown)
          + "; the shortest time counts, so keys and leases"
          + " may last longer. Set the clocks right");
    }
    boolean unknown = certain.isEmpty() && writerMayBeAbsent(answered);
    clock.resume(unknown ? clock.entryMillis() : shortest, now);
    peers.announce();
    return true;
  }

  /**
   * Whether the answer names the newest entry, or was requested after this node had seen that
   * entry. Otherwise the peer may have written the entry since, without counting the downtime.
   */
  private boolean isCurrent(TimeReply answer, long now) {
    return clock.entryMillis() == 0 || answer.entryMillis() == clock.entryMillis()
        || now - answer.asked() <= clock.age(now);
  }

  /**
   * Whether a node that does not answer may have written entries that this node has missed. It may
   * have lost time, which no other clock shows. A node that has lost its store has forgotten that.
   * Only the replicas of the last two eras are asked, and the writer may have left before.
   */
  private boolean writerMayBeAbsent(Set<NodeId> answered) {
    boolean absent = !answered.containsAll(replicas.presentAndFormer())
        || replicas.eraBefore().filter(era -> eraAtStart.compareTo(era) < 0).isPresent()
        || replicas.active().members()
            .stream().filter(member -> member.role() == Role.ACCEPTOR).anyMatch(hasLostStore);
    return clock.entryMillis() != 0 && absent;
  }

  /** The log time that the clocks of these nodes show, or of the certain ones among them. */
  private List<ClockReading> shown(Set<NodeId> answered, long now, boolean onlyCertain) {
    List<ClockReading> shown = new ArrayList<>();
    Set<NodeId> behind = new TreeSet<>();
    if (offset.isCertain() || !onlyCertain) {
      shown.add(new ClockReading(context.self(), offset.shownMillis(),
          ClockReading.TOLERANCE_MILLIS));
    }
    peers.replies().forEach((node, answer) -> {
      TimeReply time = answer.time();
      if (answered.contains(node) && !(onlyCertain && time.ageNanos() == PeerTime.UNCERTAIN)) {
        shown.add(new ClockReading(
            node, time.shownMillis() + (now - answer.atNanos()) / MILLI,
            ClockReading.TOLERANCE_MILLIS + answer.halfTripNanos() / MILLI));
        if (time.entryMillis() < clock.entryMillis()) {
          behind.add(node);
        }
      }
    });
    return onlyCertain ? withoutOutdated(shown, behind) : shown;
  }

  /**
   * The log may have lost time since the last entry of a node that is {@code behind}. So its clock
   * does not count if it shows a later time than those of all nodes with the newest entry, nor if
   * none of these is among them.
   */
  private static List<ClockReading> withoutOutdated(List<ClockReading> shown, Set<NodeId> behind) {
    long latest = shown.stream().filter(reading -> !behind.contains(reading.node()))
        .mapToLong(reading -> reading.millis()
        + ClockReading.TOLERANCE_MILLIS).max().orElse(Long.MIN_VALUE);
    return shown.stream().filter(reading -> reading.millis() <= latest).toList();
  }
}
