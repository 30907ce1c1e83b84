package io.synod.node.time;

import static io.synod.node.time.LogClock.MILLI;

import io.synod.api.broadcast.Batch;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.RequestTime;
import io.synod.api.message.ReplicationMessage.TimeReply;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.storage.DurableRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Updates the {@link LogClock} of a node: compares the clocks of the replicas, finds out how much
 * time has passed after a quorum was stopped, and writes the time into an idle log when a deadline
 * has passed. Only members that keep the state machine count as clocks. Called on the loop only.
 */
public final class LogTime implements TotalOrderBroadcast.TimeSource {
  private static final long TICK_NANOS = Duration.ofMillis(50).toNanos();
  private static final int TICKS_PER_COMPARISON = 20;
  /** A leader that runs writes the time sooner after a deadline. */
  private static final long OVERDUE_MILLIS = 250;
  private static final long NOT_REQUESTED = 0;
  /** Values of {@link TimeReply#ageNanos} if the age of the newest entry is not known. */
  private static final long RESTARTED = -1;
  private static final long UNCERTAIN = -2;
  /** An older answer says nothing about a clock any more. */
  private static final long FRESH_NANOS = Duration.ofSeconds(5).toNanos();
  /** An answer that took longer would understate the time that has passed. */
  private static final long QUICK_NANOS = Duration.ofMillis(250).toNanos();
  /** How long a new leader waits for answers about the newest entry; they take one round trip. */
  private static final long ANSWERS_NANOS = Duration.ofMillis(50).toNanos();
  /** How long a new leader waits for more clocks after a restart, while no majority agrees. */
  private static final long CLOCK_WAIT_NANOS = Duration.ofMillis(500).toNanos();
  /** Clocks that are synchronized by NTP differ by less. */
  private static final long TOLERANCE_MILLIS = 500;
  /** How far an entry that follows undecided ones may be ahead of the decided time. */
  private static final long UNDECIDED_MILLIS = 500;
  /** A new leader that has lost more time than this is behind. */
  private static final long LOST_MILLIS = 250;
  /** The offset is stored again when it has changed by more than this. */
  private static final long STORED_WITHIN_MILLIS = 100;
  /** A log time that is wrong by more than this is reported. */
  private static final long REPORTED_MILLIS = 60_000;

  private final NodeContext context;
  private final ProtocolStack layers;
  private final LongSupplier deliveredMillis;
  private final MachineDeadlines deadlines;
  private final LogClock clock = new LogClock();
  private final Map<NodeId, PeerTime> replies = new TreeMap<>();
  private final Set<NodeId> wrong = new TreeSet<>();
  private OptionalLong storedOffset = OptionalLong.empty();
  private OptionalLong offsetOnDisk = OptionalLong.empty();
  /** The wall clock minus the monotonic clock, at the start. */
  private long startWallMillis;
  /** The newest entry that was known when this node started. */
  private long startMillis;
  private long startNanos;
  private Predicate<Member> hasLostStore = member -> false;
  private boolean clocksDiffer;
  private boolean timeIsOff;
  private boolean leads;
  private long leadsSince;
  private int ticks;
  /** The largest difference so far between the log time and the monotonic clock. */
  private long furthestMillis = Long.MIN_VALUE;

  /** The last answer of a peer, and the time when it arrived. */
  private record PeerTime(TimeReply time, long atNanos) {
    /** Half of the round trip; the answer was written at some time during it. */
    long halfTripNanos() {
      return (atNanos - time.asked()) / 2;
    }

    /**
     * Whether the answer took less than this time. False for an answer to a request from before a
     * restart, which used another clock.
     */
    boolean arrivedWithin(long nanos) {
      return halfTripNanos() >= 0 && halfTripNanos() < nanos;
    }
  }

  /** {@code deliveredMillis} returns the log time of the last delivered entry. */
  public LogTime(NodeContext context, ProtocolStack layers, LongSupplier deliveredMillis) {
    this.context = context;
    this.layers = layers;
    this.deliveredMillis = deliveredMillis;
    this.deadlines = new MachineDeadlines(context, layers.machine());
  }

  public void lostStores(Predicate<Member> known) {
    hasLostStore = known;
  }

  public void recover(DurableRecord record) {
    if (record instanceof DurableRecord.ClockOffset offset) {
      storedOffset = OptionalLong.of(offset.millis());
    }
  }

  public void start() {
    readNewestEntry(now());
    startMillis = clock.entryMillis();
    startNanos = now();
    startWallMillis = context.clock().wallMillis() - now() / MILLI;
    tick();
  }

  private long now() {
    return context.clock().nanos();
  }

  private Configuration active() {
    return layers.configurations().activeConfiguration();
  }

  private List<NodeId> replicas() {
    return active().learners();
  }

  private int majority() {
    return replicas().size() / 2 + 1;
  }

  /** The current log time, as this node estimates it. */
  public long nowMillis() {
    return Math.max(deliveredMillis.getAsLong(), clock.read(now()));
  }

  /** The election has selected this node or another one as the leader. */
  public void leader(boolean self) {
    if (self && !leads) {
      leadsSince = now();
      ask();
    }
    leads = self;
  }

  /**
   * The replicas ask each other. A node that does not know the time also asks before it becomes a
   * member, and it asks the replicas of the era before: all members may be new.
   */
  private void ask() {
    boolean replica = replicas().contains(context.self());
    if (active().isAuxiliary(context.self()) || clock.running() && !replica) {
      return;
    }
    toOthers(clock.running() ? new TreeSet<>(replicas()) : presentAndFormerReplicas(),
        new RequestTime(now()));
  }

  private Set<NodeId> presentAndFormerReplicas() {
    Set<NodeId> all = new TreeSet<>(replicas());
    eraBefore().flatMap(layers.configurations()::known)
        .ifPresent(configuration -> all.addAll(configuration.learners()));
    return all;
  }

  private Optional<Era> eraBefore() {
    long active = layers.configurations().active().number();
    return active == 0 ? Optional.empty() : Optional.of(new Era(active - 1));
  }

  private void toOthers(Collection<NodeId> nodes, ReplicationMessage message) {
    for (NodeId node : nodes) {
      if (!node.equals(context.self())) {
        context.effects().sendNow(node, message);
      }
    }
  }

  public void onRequest(NodeId from, RequestTime question) {
    context.effects().sendNow(from, tell(question.nanos()));
  }

  private TimeReply tell(long asked) {
    return new TimeReply(
        asked, context.clock().wallMillis(), clock.entryMillis(),
        clock.running() ? clock.age(now()) : isCertain() ? RESTARTED : UNCERTAIN, shownMillis());
  }

  /**
   * The log time according to the wall clock. The stored offset belongs to the clock as it was at
   * the start, until the time is known again: the clock may have been set since.
   */
  private long shownMillis() {
    long wall = clock.running() ? context.clock().wallMillis() : startWallMillis + now() / MILLI;
    return wall + storedOffset.orElse(0);
  }

  /**
   * Whether this node knows how far the log time is from its wall clock. It does not if it has
   * never stored that, or if it has seen new entries since its start without their age: their
   * writer may have continued from an earlier time.
   */
  private boolean isCertain() {
    return clock.running() || storedOffset.isPresent() && clock.entryMillis() == startMillis;
  }

  public void onReply(NodeId from, TimeReply time) {
    long now = now();
    if (time.asked() == NOT_REQUESTED) {
      // The message understates the age by the time that it took; only the answer to a request
      // shows how long it took.
      if (time.ageNanos() >= 0) {
        clock.onReportedAge(time.entryMillis(), time.ageNanos(), now);
      }
      context.effects().sendNow(from, new RequestTime(now));
      return;
    }
    PeerTime answer = new PeerTime(time, now);
    useQuickReply(answer, now);
    PeerTime before = replies.get(from);
    boolean late = before != null && time.asked() - before.time().asked() < 0;
    if (!late && answer.arrivedWithin(FRESH_NANOS)) {
      replies.put(from, answer);
    }
  }

  /** A replica that was not stopped knows how much time has passed. */
  private void useQuickReply(PeerTime answer, long now) {
    if (answer.arrivedWithin(QUICK_NANOS) && answer.time().ageNanos() >= 0) {
      clock.onReportedAge(answer.time().entryMillis(),
          answer.time().ageNanos() + now - answer.atNanos(), now);
    }
  }

  /** The age of an entry counts from the moment when this node voted for it or learned it. */
  private void readNewestEntry(long now) {
    long millis = newestMillis();
    clock.onEntry(millis, now, clock.knows(millis)
        ? OptionalLong.empty() : reportedAge(millis, now));
  }

  private long newestMillis() {
    Value newest = layers.acceptor().newest();
    return newest != null && newest.kind() == Value.Kind.BATCH
        ? Batch.timeMillis(newest) : deliveredMillis.getAsLong();
  }

  /**
   * While a decided entry waits for the disk, it may be neither a vote nor delivered. The clock
   * must not go back to the entry before it, whose writer may have had another time.
   */
  private boolean awaitsDelivery() {
    return layers.broadcast().delivered().before(layers.broadcast().decided());
  }

  /** Nodes that had the entry earlier may have reported its age. */
  private OptionalLong reportedAge(long millis, long now) {
    return replies.values().stream()
        .filter(t -> t.time().entryMillis() == millis && t.time().ageNanos() >= 0)
        .filter(t -> t.arrivedWithin(QUICK_NANOS))
        .mapToLong(t -> t.time().ageNanos() + now - t.atNanos()).max();
  }

  /**
   * Stores a new offset in the turn that changes it, because all nodes may stop right after that.
   */
  public void endOfTurn() {
    long now = now();
    long delivered = deliveredMillis.getAsLong();
    if (layers.broadcast().leading() && delivered <= clock.entryMillis()) {
      clock.decided(delivered);
    } else if (!awaitsDelivery() || newestMillis() > clock.entryMillis()) {
      readNewestEntry(now);
    }
    if (clock.running()) {
      storeOffset(now);
      furthestMillis = Math.max(furthestMillis, clock.read(now) - now / MILLI);
    }
    storedOffset.ifPresent(offset -> persistOffset(offset, now));
  }

  /**
   * After its next start, this node has its newest entry from the beginning, and is certain. If it
   * is not now, it must not leave an offset behind that may be too large.
   */
  private void persistOffset(long known, long now) {
    long offset = isCertain() ? known : Math.min(known, offset(now));
    if (differs(offset, offsetOnDisk)) {
      offsetOnDisk = OptionalLong.of(offset);
      context.effects().persist(new DurableRecord.ClockOffset(offset));
    }
  }

  /**
   * The checkpoint of this turn replaces all earlier records, so the offset must be stored again.
   */
  public void checkpoint() {
    offsetOnDisk = OptionalLong.empty();
  }

  @Override
  public long write(boolean first) {
    long now = now();
    // With passive acceptors another node can lead without hearing this one, and its time may be
    // behind. Its entries may replace the undecided ones of this node, while a later entry of this
    // node is still chosen after them. So that entry must be close to the decided time.
    boolean known = knowsTime(first, now)
        && !(isFarAhead(now) && layers.consensus().inFlight() > 0 && !active().passive().isEmpty());
    return known ? clock.write(now) : UNKNOWN;
  }

  private boolean knowsTime(boolean first, long now) {
    if (first) {
      readNewestEntry(now);
      replies.values().forEach(answer -> useQuickReply(answer, now));
    }
    return clock.running() ? !first || hasAsked(now) : resume(now);
  }

  /**
   * If this node has lost time, entries of an earlier leader must not follow its own. In the mode
   * classic they may also precede its own, because each round reads again. That leader may have
   * lost time, but its entries are not older than the decided ones.
   */
  @Override
  public boolean couldJump() {
    long now = now();
    boolean readsAgain = active().mode().equals(Optional.of(ConsensusMode.CLASSIC));
    return knowsTime(true, now)
        && (isBehind(now) || readsAgain && deliveredMillis.getAsLong() != 0 && isFarAhead(now));
  }

  /** Time is lost if no node that answers knows the age of the newest entry. */
  private boolean isBehind(long now) {
    long limit = clock.read(now) + LOST_MILLIS;
    return furthestMillis > limit - now / MILLI || replies.values().stream()
        .filter(t -> t.time().ageNanos() >= 0).anyMatch(t ->
            t.time().entryMillis() + (t.time().ageNanos() + now - t.atNanos()) / MILLI > limit);
  }

  private boolean isFarAhead(long now) {
    return clock.read(now) - deliveredMillis.getAsLong() > UNDECIDED_MILLIS;
  }

  /** A new leader may have learned the newest entry late, so others may know a greater age. */
  private boolean hasAsked(long now) {
    long answers = replies.values().stream().filter(t -> t.atNanos() - leadsSince >= 0).count();
    return answers + 1 >= majority() || now - leadsSince >= ANSWERS_NANOS;
  }

  /**
   * A quorum has restarted, and no node that answers knows how long it was stopped. Each clock
   * shows how much time has passed. Uses the shortest time among the clocks that agree, or among
   * all clocks if there is no agreement. Only nodes that are certain can agree; in a new cluster
   * there are none, and all count.
   */
  private boolean resume(long now) {
    Set<NodeId> answered = new TreeSet<>(List.of(context.self()));
    replies.forEach((node, answer) -> {
      if (answer.atNanos() - leadsSince >= 0 && replicas().contains(node)) {
        answered.add(node);
      }
    });
    List<ClockReading> shown = shown(answered, now, false);
    List<ClockReading> certain = shown(answered, now, true);
    if (certain.isEmpty() && eraBefore().isPresent() && now - leadsSince < CLOCK_WAIT_NANOS) {
      return false; // the replicas of the era before may know the time
    }
    Optional<ClockReading.Agreement> agreement =
        ClockReading.agreement(certain.isEmpty() ? shown : certain, majority());
    // A node that has just become uncertain may be the only one that knows of lost time.
    boolean counts = agreement.isPresent() && (!certain.isEmpty() || storedOffset.isEmpty());
    // If other leaders may have been elected without a majority of the replicas, all are asked.
    boolean agreed = counts && !areQuorum(List.of());
    boolean waited = now - leadsSince >= CLOCK_WAIT_NANOS && areQuorum(answered);
    if (!agreed && !waited && answered.size() < replicas().size()) {
      return false;
    }
    long shortest = shown.stream().filter(r -> !counts || agreement.get().has(r))
        .mapToLong(ClockReading::millis).min().orElseThrow();
    if (agreement.isEmpty() && shown.size() > 1) {
      context.log().warn("after the restart no majority of the clocks agrees on how much time"
          + " has passed: " + differences(shown) + "; the shortest time counts, so keys and leases"
          + " may last longer. Set the clocks right");
    }
    boolean unknown = certain.isEmpty() && writerMayBeAbsent(answered, shortest, now);
    clock.resume(unknown ? clock.entryMillis() : shortest, now);
    toOthers(replicas(), tell(NOT_REQUESTED));
    return true;
  }

  /**
   * Whether a node that does not answer may have written entries that this node has missed. It may
   * have lost time, which no other clock shows. A node that has lost its store has forgotten that.
   * Beside passive acceptors, processes have no votes and find newer entries after each restart;
   * there an entry counts only if it seems younger than this start.
   */
  private boolean writerMayBeAbsent(Set<NodeId> answered, long shownMillis, long now) {
    boolean absent = !answered.containsAll(presentAndFormerReplicas()) || active().members()
        .stream().filter(member -> member.role() == Role.ACCEPTOR).anyMatch(hasLostStore);
    return clock.entryMillis() != 0 && absent
        && (active().passive().stream().allMatch(member -> active().isAuxiliary(member.id()))
            || shownMillis - clock.entryMillis() <= (now - startNanos) / MILLI);
  }

  /** The log time that the clocks of these nodes show, or of the certain ones among them. */
  private List<ClockReading> shown(Set<NodeId> answered, long now, boolean onlyCertain) {
    List<ClockReading> shown = new ArrayList<>();
    Set<NodeId> behind = new TreeSet<>();
    if (isCertain() || !onlyCertain) {
      shown.add(new ClockReading(context.self(), shownMillis(), TOLERANCE_MILLIS));
    }
    replies.forEach((node, answer) -> {
      TimeReply time = answer.time();
      if (answered.contains(node) && !(onlyCertain && time.ageNanos() == UNCERTAIN)) {
        shown.add(new ClockReading(
            node, time.shownMillis() + (now - answer.atNanos()) / MILLI,
            TOLERANCE_MILLIS + answer.halfTripNanos() / MILLI));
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
        .mapToLong(reading -> reading.millis() + TOLERANCE_MILLIS).max().orElse(Long.MIN_VALUE);
    return shown.stream().filter(reading -> reading.millis() <= latest).toList();
  }

  /** Whether these replicas are a quorum together with the acceptors that are not replicas. */
  private boolean areQuorum(Collection<NodeId> answered) {
    Set<NodeId> there = new TreeSet<>(active().acceptors());
    there.removeAll(replicas());
    there.addAll(answered);
    return layers.quorums().apply(active()).isReadQuorum(there);
  }

  private void tick() {
    long now = now();
    if (ticks++ % TICKS_PER_COMPARISON == 0) {
      ask();
      compare(now);
    } else if (!clock.running() && (leads || learnsWithoutTime())) {
      ask();
    }
    if (clock.running() || hasAllEntries() && knowsTime(true, now)) {
      lookForDeadline(now);
    }
    context.timers().after(TICK_NANOS, this::tick);
  }

  /**
   * Whether this node leads and could write now. After a restart it must find out the time then,
   * also if nobody writes: deadlines may have passed.
   */
  private boolean hasAllEntries() {
    return layers.broadcast().leading() && layers.consensus().inFlight() == 0 && !awaitsDelivery();
  }

  /** If such a replica had to lead alone, it could only trust its wall clock. */
  private boolean learnsWithoutTime() {
    return !isCertain() && clock.entryMillis() != 0 && replicas().contains(context.self());
  }

  private void storeOffset(long now) {
    long offset = offset(now);
    if (differs(offset, storedOffset)) {
      storedOffset = OptionalLong.of(offset);
    }
  }

  private long offset(long now) {
    return clock.read(now) - context.clock().wallMillis();
  }

  private static boolean differs(long offset, OptionalLong before) {
    return before.isEmpty() || Math.abs(offset - before.getAsLong()) > STORED_WITHIN_MILLIS;
  }

  private void lookForDeadline(long now) {
    if (layers.broadcast().leading() && nextDeadline() <= clock.read(now)) {
      layers.broadcast().proposeLogTime();
    }
  }

  private long nextDeadline() {
    return deadlines.after(deliveredMillis.getAsLong());
  }

  /** Whether a deadline may have passed while there was no leader, and the log does not show it. */
  public boolean isMissingInLog() {
    return clock.running() ? nextDeadline() <= clock.read(now()) - OVERDUE_MILLIS
        : awaitsDelivery() || nextDeadline() != MachineDeadlines.NONE;
  }

  /**
   * Corrects the log time towards the time on which most clocks agree, and reports the other
   * clocks.
   */
  private void compare(long now) {
    long own = context.clock().wallMillis();
    List<ClockReading> clocks = new ArrayList<>();
    clocks.add(new ClockReading(context.self(), own, TOLERANCE_MILLIS));
    List<NodeId> replicas = replicas();
    replies.forEach((node, answer) -> {
      long half = answer.halfTripNanos();
      if (replicas.contains(node) && now - answer.atNanos() < FRESH_NANOS) {
        clocks.add(new ClockReading(
            node, answer.time().wallMillis() + (now - answer.atNanos() + half) / MILLI,
            TOLERANCE_MILLIS + half / MILLI));
      }
    });
    Optional<ClockReading.Agreement> agreement = ClockReading.agreement(clocks, majority());
    if (agreement.isPresent()) {
      long real = agreement.get().has(clocks.get(0)) ? own : agreement.get().middle();
      clock.setRealTime(real, now);
      reportWrong(clocks, agreement.get());
      reportTime(clock.read(now) - real);
    } else {
      clock.clearRealTime();
    }
    boolean differ = agreement.isEmpty() && clocks.size() >= majority();
    if (differ && !clocksDiffer && leads) {
      context.log().warn("no majority of the replicas' clocks agrees: " + differences(clocks)
          + ". The log time advances, but is not corrected. Set the clocks right");
    }
    clocksDiffer = differ;
  }

  /** Each node reports its own clock, and the leader reports all of them. */
  private void reportWrong(List<ClockReading> clocks, ClockReading.Agreement agreement) {
    for (ClockReading each : clocks) {
      boolean right = agreement.has(each);
      if (right && wrong.remove(each.node())) {
        context.log().info("the clock of " + each.node() + " is right again");
      } else if (!right && (leads || each.node().equals(context.self()))
          && wrong.add(each.node())) {
        context.log().warn("the clock of " + each.node() + " is "
            + difference(each.millis() - agreement.middle()) + " those of most replicas. This has"
            + " no effect on keys and leases, but set it right: is NTP running there?");
      }
    }
  }

  private void reportTime(long aheadMillis) {
    boolean off = clock.running() && Math.abs(aheadMillis) > REPORTED_MILLIS;
    if (off && !timeIsOff && leads) {
      context.log().warn("the log time is " + difference(aheadMillis) + " the clocks of the"
          + " replicas, and is corrected slowly. If a clock was set wrong, set it right");
    }
    timeIsOff = off;
  }

  private static String difference(long millis) {
    return Duration.ofMillis(Math.abs(millis)).toSeconds() + " s "
        + (millis > 0 ? "ahead of" : "behind");
  }

  private static String differences(List<ClockReading> clocks) {
    List<String> each = new ArrayList<>();
    for (ClockReading other : clocks.subList(1, clocks.size())) {
      each.add(other.node() + " is " + difference(other.millis() - clocks.get(0).millis()) + " "
          + clocks.get(0).node());
    }
    return String.join(", ", each);
  }
}
