package io.synod.node.time;

import static io.synod.node.time.LogClock.MILLI;

import io.synod.api.broadcast.Batch;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.message.ReplicationMessage.RequestTime;
import io.synod.api.message.ReplicationMessage.TimeReply;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.replication.apply.MachineSide;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Gives each entry of the log its time. The other classes of this package tell it how much time has
 * passed, and when an entry is needed. Called on the loop only.
 */
public final class LogTime implements TotalOrderBroadcast.TimeSource {
  private static final long TICKS_PER_COMPARISON =
      Schedule.COMPARE_CLOCKS.nanos() / Schedule.ADVANCE_LOG_TIME.nanos();
  /** How long a new leader waits for answers about the newest entry; they take one round trip. */
  private static final long ANSWERS_NANOS = 10 * Durations.ROUND_TRIP;
  /** How far an entry that follows undecided ones may be ahead of the decided time. */
  private static final long UNDECIDED_MILLIS = 500;
  /** A new leader that has lost more time than this is behind. */
  private static final long LOST_MILLIS = 250;

  private final NodeContext context;
  private final LocalAcceptor acceptor;
  private final RoundBasedConsensus consensus;
  private final TotalOrderBroadcast broadcast;
  private final LongSupplier deliveredMillis;
  private final LogClock clock = new LogClock();
  private final Replicas replicas;
  private final StoredOffset offset;
  private final PeerClocks peers;
  private final RoundTrips roundTrips;
  private final TimeAfterRestart afterRestart;
  private final ClockComparison comparison;
  private final MachineDeadlines deadlines;
  private boolean leads;
  private long leadsSince;
  private int ticks;
  /** The largest difference so far between the log time and the monotonic clock. */
  private long furthestMillis = Long.MIN_VALUE;

  /**
   * Nothing happens before {@link #start}.
   *
   * @param deliveredMillis the log time of the last delivered entry
   * @param hasLostStore whether a member has started with a new store
   */
  public LogTime(ProtocolStack layers, MachineSide machine, LongSupplier deliveredMillis,
      Predicate<Member> hasLostStore) {
    this.context = layers.context();
    this.acceptor = layers.acceptor();
    this.consensus = layers.consensus();
    this.broadcast = layers.broadcast();
    this.deliveredMillis = deliveredMillis;
    this.replicas = new Replicas(layers.configurations(), layers.quorums());
    this.offset = new StoredOffset(context, clock);
    this.peers = new PeerClocks(context, replicas, clock, offset);
    this.roundTrips = new RoundTrips(layers.context(), layers.configurations(), layers.quorums(),
        layers.election(), layers.broadcast());
    this.afterRestart = new TimeAfterRestart(context, replicas, clock, offset, peers, hasLostStore);
    this.comparison = new ClockComparison(context, replicas, clock, peers);
    this.deadlines = new MachineDeadlines(layers.context(), layers.broadcast(), machine, clock,
        deliveredMillis);
  }

  public void recover(DurableRecord record) {
    offset.recover(record);
  }

  public void start() {
    readNewestEntry(now());
    offset.start();
    afterRestart.start();
    tick();
    Schedule.ADVANCE_LOG_TIME.repeat(context.timers(), this::tick);
  }

  /** The round trips to other replicas, which the comparison of the clocks shows. */
  public SortedMap<NodeId, Duration> roundTrips() {
    return roundTrips.measured();
  }

  /** The current log time, as this node estimates it. */
  public long nowMillis() {
    return Math.max(deliveredMillis.getAsLong(), clock.read(now()));
  }

  /** The election has selected this node or another one as the leader. */
  public void leader(boolean self) {
    if (self && !leads) {
      leadsSince = now();
      peers.ask();
    }
    leads = self;
  }

  public void onRequest(NodeId from, RequestTime question) {
    peers.onRequest(from, question);
  }

  public void onReply(NodeId from, TimeReply time) {
    peers.onReply(from, time);
    if (time.asked() != PeerClocks.NOT_REQUESTED) {
      roundTrips.add(from, new PeerTime(time, now()));
    }
  }

  @Override
  public long write(boolean first) {
    long now = now();
    // With passive acceptors another node can lead without hearing this one, and its time may be
    // behind. Its entries may replace the undecided ones of this node, while a later entry of this
    // node is still chosen after them. So that entry must be close to the decided time.
    boolean known = knowsTime(first, now)
        && !(isFarAhead(now) && consensus.inFlight() > 0
        && !replicas.active().passive().isEmpty());
    return known ? clock.write(now) : UNKNOWN;
  }

  private boolean knowsTime(boolean first, long now) {
    if (first) {
      readNewestEntry(now);
      peers.useAges(now);
    }
    return clock.running() ? !first || hasAsked(now) : afterRestart.resume(leadsSince, now);
  }

  /**
   * If this node has lost time, entries of an earlier leader must not follow its own. They may
   * also precede its own if the proposer reads again, as in the mode classic. That leader may have
   * lost time, but its entries are not older than the decided ones.
   */
  @Override
  public boolean couldJump() {
    long now = now();
    boolean readsAgain = consensus.mayReadAgain();
    return knowsTime(true, now)
        && (isBehind(now) || readsAgain && deliveredMillis.getAsLong() != 0 && isFarAhead(now));
  }

  /** Time is lost if no node that answers knows the age of the newest entry. */
  private boolean isBehind(long now) {
    long limit = clock.read(now) + LOST_MILLIS;
    return furthestMillis > limit - now / MILLI || peers.anyAfter(limit, now);
  }

  private boolean isFarAhead(long now) {
    return clock.read(now) - deliveredMillis.getAsLong() > UNDECIDED_MILLIS;
  }

  /** A new leader may have learned the newest entry late, so others may know a greater age. */
  private boolean hasAsked(long now) {
    long answers = peers.answeredSince(leadsSince).count();
    return answers + 1 >= replicas.majority() || now - leadsSince >= ANSWERS_NANOS;
  }

  /** The age of an entry counts from the moment when this node voted for it or learned it. */
  private void readNewestEntry(long now) {
    long millis = newestMillis();
    clock.onEntry(millis, now, clock.knows(millis)
        ? OptionalLong.empty() : peers.reportedAge(millis, now));
  }

  private long newestMillis() {
    Value newest = acceptor.newest();
    return newest != null && newest.kind() == Value.Kind.BATCH
        ? Batch.timeMillis(newest) : deliveredMillis.getAsLong();
  }

  /**
   * While a decided entry waits for the disk, it may be neither a vote nor delivered. The clock
   * must not go back to the entry before it, whose writer may have had another time.
   */
  private boolean awaitsDelivery() {
    return broadcast.delivered().before(broadcast.decided());
  }

  public void endOfTurn() {
    long now = now();
    long delivered = deliveredMillis.getAsLong();
    if (broadcast.leading() && delivered <= clock.entryMillis()) {
      clock.decided(delivered);
    } else if (!awaitsDelivery() || newestMillis() > clock.entryMillis()) {
      readNewestEntry(now);
    }
    offset.endOfTurn(now);
    deadlines.ask();
    if (clock.running()) {
      furthestMillis = Math.max(furthestMillis, clock.read(now) - now / MILLI);
    }
  }

  /** The checkpoint of this turn replaces all earlier records. */
  public void checkpoint() {
    offset.checkpoint();
  }

  private void tick() {
    long now = now();
    if (ticks++ % TICKS_PER_COMPARISON == 0) {
      peers.ask();
      comparison.compare(leads, now);
    } else if (!clock.running() && (leads || learnsWithoutTime())) {
      peers.ask();
    }
    if (clock.running() || hasAllEntries() && knowsTime(true, now)) {
      deadlines.proposeIfDue(now);
    }
  }

  /**
   * Whether this node leads and could write now. After a restart it must find out the time then,
   * also if nobody writes: deadlines may have passed.
   */
  private boolean hasAllEntries() {
    return broadcast.leading() && consensus.inFlight() == 0 && !awaitsDelivery();
  }

  /** Whether this node awaits neither the time of its peers nor its machine's next deadline. */
  public boolean isKnown() {
    return clock.running() && !learnsWithoutTime() && !deadlines.isAsking();
  }

  /** If such a replica had to lead alone, it could only trust its wall clock. */
  private boolean learnsWithoutTime() {
    return !offset.isCertain() && clock.entryMillis() != 0
        && replicas.all().contains(context.self());
  }

  /** Whether a deadline may have passed while there was no leader, and the log does not show it. */
  public boolean isMissingInLog() {
    return !clock.running() && awaitsDelivery() || deadlines.mayBeOverdue();
  }

  /** The nanoseconds until the state machine's next deadline, if it has one. */
  public OptionalLong untilDeadline() {
    return deadlines.nanosUntilNext(nowMillis());
  }

  private long now() {
    return context.clock().nanos();
  }
}
