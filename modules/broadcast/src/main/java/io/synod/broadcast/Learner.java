package io.synod.broadcast;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.event.BroadcastEvent;
import io.synod.api.event.BroadcastEvent.Delivered;
import io.synod.api.event.BroadcastEvent.SnapshotInstalled;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.DurableRecord.DecidedUpTo;
import io.synod.api.storage.DurableRecord.Learned;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Learns decisions in order, persists them and delivers them (figure 9; figure 13 with forced
 * delivery). If the decided value equals this acceptor's vote, the vote on disk is enough; any
 * other value is persisted as {@link Learned}. How far the log is decided is persisted from time to
 * time only: if that record is lost, peers report the decisions again. With forced delivery it is
 * forced before each delivery.
 *
 * <p>While the receiver has no room, it learns on and delivers nothing. Later it delivers from the
 * log in memory, and reads from the journal what has left that. Only a node whose journal lacks the
 * values, or cannot be read, fetches them again.
 */
final class Learner {
  private static final long MARK_BYTES = 1L << 20;
  /** Smaller reads of the journal would take the same records from the disk many times. */
  private static final FixedLimit MIN_READ_BYTES = new FixedLimit(128 << 10, 256);
  private static final int MAX_READ_BYTES = 4 << 20;

  private final NodeContext context;
  private final LocalAcceptor acceptor;
  private final ConfigurationSource configurations;
  private final DecidedLog log;
  private final boolean forced;
  private final Consumer<BroadcastEvent> events;
  private final LongSupplier room;
  private final BacklogTrend trend;
  private JournaledLog journal = JournaledLog.NONE;
  private BiConsumer<InstanceId, Value> preview = (instance, value) -> {};
  private Runnable tooSlow = () -> {};
  private boolean isReading;
  /** The journal begins after this instance. */
  private InstanceId beforeJournal = InstanceId.NONE;
  /** The replay has left the values up to here in the journal. */
  private InstanceId previewed = InstanceId.NONE;
  private InstanceId delivered = InstanceId.NONE;
  private InstanceId marked = InstanceId.NONE;
  private InstanceId deliverable = InstanceId.NONE;
  private long unmarkedBytes;

  Learner(
      NodeContext context, LocalAcceptor acceptor, ConfigurationSource configurations,
      Consumer<BroadcastEvent> events, LongSupplier room) {
    this.events = events;
    this.room = room;
    this.context = context;
    this.acceptor = acceptor;
    this.configurations = configurations;
    this.log = new DecidedLog(context.settings().get(BroadcastSettings.RETAIN_BYTES));
    this.forced = context.settings().get(BroadcastSettings.FORCED_DELIVERY);
    this.trend = new BacklogTrend(context.clock());
  }

  /**
   * Called before the replay.
   *
   * @param passed gets the values that the replay leaves in the journal
   * @param slow runs when a snapshot should replace the backlog
   */
  void readFrom(JournaledLog own, BiConsumer<InstanceId, Value> passed, Runnable slow) {
    journal = own;
    preview = passed;
    tooSlow = slow;
  }

  JournaledLog journal() {
    return journal;
  }

  DecidedLog log() {
    return log;
  }

  InstanceId decided() {
    return log.decided();
  }

  InstanceId delivered() {
    return delivered;
  }

  /** The instance after which values must be fetched, if there are any. */
  InstanceId wantsAfter() {
    return lacksUndelivered() ? delivered : decided();
  }

  /** Whether the receiver waits for a value that is neither in memory nor in the journal. */
  boolean lacksUndelivered() {
    return delivered.next().before(log.retained()) && !log.canTake(delivered.next())
        && !journal.has(delivered.next()) && room.getAsLong() > 0;
  }

  InstanceId retained() {
    return log.retained();
  }

  void recover(DurableRecord record) {
    if (record instanceof Learned learned) {
      recoverLearned(learned);
    } else if (record instanceof DecidedUpTo upTo) {
      recoverVotes(upTo.upTo());
    } else if (record instanceof Checkpoint checkpoint && decided().before(checkpoint.decided())) {
      log.install(checkpoint.decided());
      beforeJournal = checkpoint.decided();
    }
    acceptor.discardVotesUpTo(decided());
  }

  /**
   * When the record was written, all instances before it were decided, and their values are this
   * acceptor's votes.
   */
  private void recoverLearned(Learned learned) {
    recoverVotes(learned.first().plus(-1));
    InstanceId instance = learned.first();
    for (Value value : learned.values()) {
      if (instance.equals(decided().next())) {
        log.append(instance, value);
        configurations.decided(value);
      }
      instance = instance.next();
    }
  }

  /**
   * Instances up to the watermark without a {@link Learned} record have the value of this
   * acceptor's vote.
   */
  private void recoverVotes(InstanceId upTo) {
    while (decided().before(upTo)) {
      InstanceId next = decided().next();
      Value value = acceptor.vote(next);
      if (value == null) {
        return; // peers will send the rest
      }
      log.append(next, value);
      configurations.decided(value);
    }
  }

  /**
   * Called between two records of the replay. A journal may be larger than the memory for the log.
   * Then its values are delivered as they are read. Once the receiver or that memory is full, they
   * stay in the journal if they can be read again.
   */
  void deliverIfAbove(long maxBytes, InstanceId snapshot) {
    if (!continues(snapshot) || !hasLeftBacklog() && log.size() <= maxBytes / 4) {
      return; // undelivered values count twice
    } else if (!snapshot.before(decided())) {
      log.install(decided());
      return;
    }
    delivered = InstanceId.max(delivered, snapshot);
    deliverable = decided();
    if (hasLeftBacklog()
        || journal.has(delivered.next()) && (room.getAsLong() == 0 || log.size() > maxBytes)) {
      leaveInJournal();
    } else {
      deliverUntaken();
    }
    log.shrinkTo(maxBytes);
  }

  private boolean hasLeftBacklog() {
    return delivered.before(previewed);
  }

  private void leaveInJournal() {
    previewed = InstanceId.max(previewed, delivered);
    while (previewed.before(decided())) {
      previewed = previewed.next();
      preview.accept(previewed, log.take(previewed));
    }
  }

  /** Whether the journal has all values after that snapshot. */
  private boolean continues(InstanceId snapshot) {
    return !snapshot.before(beforeJournal);
  }

  void start(InstanceId snapshot) {
    Invariant.check(
        continues(snapshot),
        "the journal begins at instance %s but the newest snapshot ends at %s",
        beforeJournal.next(), snapshot);
    if (decided().before(snapshot)) {
      log.install(snapshot);
      acceptor.discardVotesUpTo(snapshot);
    } else {
      log.snapshotAt(snapshot);
    }
    delivered = InstanceId.max(delivered, snapshot);
    marked = decided();
    deliverable = decided();
    if (!hasLeftBacklog()) {
      deliverUntaken();
    }
  }

  /**
   * Learns the decisions up to {@code upTo}, as long as this acceptor has voted in that ballot and
   * so knows the values.
   */
  void learnVotes(Ballot ballot, InstanceId upTo) {
    while (decided().before(upTo)) {
      InstanceId next = decided().next();
      Value value = acceptor.voteIn(ballot, next);
      if (value == null) {
        break;
      }
      append(next, value);
    }
    acceptor.discardVotesUpTo(decided());
  }

  /**
   * Learns decisions of this node's own ballot, unless they are known already. Its acceptor may
   * have missed the values. If it has also missed the ballot, a lower one may still replace its
   * votes, so they cannot stand for the decisions.
   */
  void learnOwn(Ballot ballot, InstanceId first, List<Value> values) {
    InstanceId instance = first;
    for (Value value : values) {
      if (decided().before(instance)) {
        if (!value.equals(acceptor.vote(instance)) || acceptor.promised().before(ballot)) {
          context.effects().persist(new Learned(instance, List.of(value)));
        }
        append(instance, value);
      }
      instance = instance.next();
    }
    acceptor.discardVotesUpTo(decided());
  }

  /** Learns decisions that a peer sent, and ignores those that are known already. */
  void learn(InstanceId first, List<Value> values) {
    if (lacksUndelivered()) {
      deliverAgain(first, values);
    }
    long known = decided().minus(first) + 1;
    if (known < 0 || known >= values.size()) {
      return;
    }
    List<Value> fresh = values.subList((int) known, values.size());
    InstanceId instance = decided().next();
    context.effects().persist(new Learned(instance, fresh));
    for (Value value : fresh) {
      append(instance, value);
      instance = instance.next();
    }
    acceptor.discardVotesUpTo(decided());
  }

  void install(InstanceId last) {
    log.install(last);
    acceptor.discardVotesUpTo(last);
    delivered = InstanceId.max(delivered, last);
    marked = InstanceId.max(marked, last);
    deliverable = InstanceId.max(deliverable, last);
    events.accept(new SnapshotInstalled(last));
  }

  private void append(InstanceId instance, Value value) {
    log.append(instance, value);
    unmarkedBytes += value.size();
    if (configurations.decided(value)) {
      // No leader proposes the next era while readers still need those before its own.
      Era proposedIn = Reconfigure.decode(value).expected();
      context.log().info("a change of members was decided: era " + proposedIn.next()
          + ", in instance " + instance);
      configurations.known(proposedIn)
          .ifPresent(c -> configurations.activate(proposedIn, c, events));
    }
  }

  /** toDeliver, in order. */
  void deliver() {
    if (!forced) {
      deliverable = decided();
    }
    if (!delivered.before(deliverable)) {
      trend.ended();
      return;
    }
    long bytes = room.getAsLong();
    if (bytes > 0 && log.canTake(delivered.next())) {
      deliverUntaken();
      return;
    }
    log.dropUndelivered();
    if (bytes > 0 && !delivered.next().before(log.retained())) {
      deliverAgain(delivered.next(), log.from(delivered.next(), Math.toIntExact(bytes)));
    } else if (bytes > 0 && !isReading && journal.has(delivered.next())) {
      readJournal(Math.max(MIN_READ_BYTES.in(context.settings()),
          (int) Math.min(bytes, MAX_READ_BYTES)));
    }
  }

  private void readJournal(int bytes) {
    InstanceId first = delivered.next();
    isReading = true;
    journal.read(first, deliverable, bytes, values -> {
      isReading = false;
      deliverAgain(first, values);
      if (delivered.next().before(log.retained())
          && trend.isTooSlow(() -> journal.bytesFrom(delivered.next()))) {
        tooSlow.run();
      }
    });
  }

  /** Delivers the values that are still in memory, and therefore need no room. */
  private void deliverUntaken() {
    while (delivered.before(deliverable)) {
      delivered = delivered.next();
      events.accept(new Delivered(delivered, log.take(delivered)));
    }
  }

  private void deliverAgain(InstanceId first, List<Value> values) {
    for (long i = delivered.next().minus(first);
        i >= 0 && i < values.size() && delivered.before(deliverable); i++) {
      delivered = delivered.next();
      events.accept(new Delivered(delivered, values.get((int) i)));
    }
  }

  /** Frees memory, but keeps undelivered values that neither the journal nor a peer has. */
  void shrinkTo(long maxBytes, LongPredicate isAtPeer) {
    boolean isOnlyCopy = log.size() > maxBytes && delivered.before(decided())
        && !delivered.next().before(log.retained()) && !log.canTake(delivered.next())
        && !journal.has(delivered.next())
        && !isAtPeer.test(log.bytesBetween(delivered, decided()));
    log.shrinkTo(maxBytes, isOnlyCopy ? delivered : decided());
  }

  void endOfTurn() {
    deliver();
    if (forced || unmarkedBytes >= MARK_BYTES) {
      mark();
    }
  }

  void mark() {
    if (marked.before(decided())) {
      marked = decided();
      unmarkedBytes = 0;
      context.effects().persist(new DecidedUpTo(marked));
      if (forced) {
        deliverOnceForced(marked);
      }
    }
  }

  private void deliverOnceForced(InstanceId upTo) {
    context.effects().afterSync(() -> {
      deliverable = InstanceId.max(deliverable, upTo);
      deliver();
    });
  }
}
