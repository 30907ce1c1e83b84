package io.synod.runtime.node.io;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.Transport;
import io.synod.codec.KryoCodec;
import io.synod.node.DurabilityRule;
import io.synod.node.JournalValues;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.serving.LoopTask;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The journal and the network of a node. {@link DurabilityRule} decides what is written and sent
 * when. Messages to passive acceptors go to their threads. Where only messages to other nodes wait
 * for a force, the journal's thread gives them to the transport, which saves a turn of the event
 * loop. Event loop only, except for the end of a force.
 */
public final class ProcessOutput implements DurabilityRule.Output {
  private static final long NONE = -1;
  /** The index of the journal has an entry for so many bytes. */
  private static final int SPAN_BYTES = 64 << 10;

  private final Journal journal;
  private final Transport transport;
  private final Supplier<KryoCodec> codecs;
  private final Consumer<LoopTask> poster;
  private final DurabilityRule effects;
  private final ForceTimes times = new ForceTimes();
  private Measurements measurements = Measurements.NONE;
  private PassiveAcceptorThreads passives;
  private Predicate<NodeId> sendsTo = id -> true;
  private BooleanSupplier needsVotesOfPeers = () -> false;
  private LongSupplier turns = () -> 0;
  private Optional<Reading> reading = Optional.empty();
  private long checkpoint = NONE;
  /** Written by the journal's thread. */
  private volatile long forced;

  private record Reading(JournalValues values, JournalReads reads) {}

  /** With {@code poster}, which puts a task into the queue of the event loop, from any thread. */
  public ProcessOutput(
      NodeId self, Storage storage, Transport transport, Consumer<LoopTask> poster) {
    this(self, storage.journal(), storage.durable(), transport, poster);
  }

  ProcessOutput(
      NodeId self, Journal journal, boolean durable, Transport transport,
      Consumer<LoopTask> poster) {
    this(self, journal, durable, transport, poster, Commons.oneCodec());
  }

  ProcessOutput(
      NodeId self, Journal journal, boolean durable, Transport transport,
      Consumer<LoopTask> poster, Supplier<KryoCodec> codecs) {
    this.codecs = codecs;
    this.journal = journal;
    this.transport = transport;
    this.poster = poster;
    this.effects = new DurabilityRule(self, durable, this);
  }

  /**
   * Adds the parts of a node with a log, which are created after its layers.
   *
   * @param receivers messages to other nodes are dropped
   */
  public void connect(
      PassiveAcceptorThreads threads, Predicate<NodeId> receivers, Measurements observers) {
    passives = threads;
    sendsTo = receivers;
    measurements = observers;
  }

  /**
   * Lets the leader's own vote wait for the next turn if it is the first, and is no quorum. The
   * vote of a peer causes that turn anyway.
   *
   * @param turn the number of the loop's last turn; called on any thread
   */
  public void delayOwnVotesWhile(BooleanSupplier needsPeers, LongSupplier turn) {
    needsVotesOfPeers = needsPeers;
    turns = turn;
  }

  /**
   * Called once, before the replay: lets the node read its journal on that thread, if the journal
   * has a reader.
   */
  public JournaledLog readOn(Executor thread) {
    reading = journal.reader().map(reader -> new JournalReads(reader, thread, poster))
        .map(reads -> new Reading(new JournalValues(effects, reads, SPAN_BYTES), reads));
    return reading.<JournaledLog>map(Reading::values).orElse(JournaledLog.NONE);
  }

  /** What the algorithms of the node use. */
  public DurabilityRule effects() {
    return effects;
  }

  /** For the present turn. */
  public KryoCodec codec() {
    return codecs.get();
  }

  /** The journal has that record, which was replayed or appended. */
  public void stored(DurableRecord record, long position, int bytes) {
    if (record.startsSegment()) {
      checkpoint = position;
    }
    if (reading.isPresent()) {
      reading.get().values.add(record, position, bytes);
    }
  }

  @Override
  public void append(DurableRecord record) throws StorageException {
    if (record instanceof DurableRecord.Voted votes) {
      measurements.voted(votes.first(), votes.values().size());
    }
    if (record.startsSegment()) {
      ByteBuffer whole = codec().encodeRecord(record);
      int bytes = whole.remaining();
      stored(record, journal.appendCheckpoint(whole), bytes);
    } else {
      List<ByteBuffer> parts = codec().encodeRecordInParts(record);
      int bytes = Journal.length(parts);
      stored(record, journal.appendParts(parts), bytes);
    }
  }

  @Override
  public void send(NodeId to, Message message) {
    boolean taken = passives != null && passives.take(to, message);
    if (!taken && sendsTo.test(to)) {
      transport.send(to, message);
    }
  }

  @Override
  public void sendAhead(NodeId to, Message message) {
    if (sendsTo.test(to)) {
      transport.sendAhead(to, message);
    }
  }

  @Override
  public void flush() {
    transport.flush();
  }

  /** Empty for passive acceptors, because they would act on the messages at once. */
  @Override
  public Optional<Runnable> prepare(List<NodeId> receivers, List<Message> messages) {
    for (NodeId to : receivers) {
      if (!sendsTo.test(to) || isPassive(to)) {
        return Optional.empty();
      }
    }
    return transport.prepare(receivers, messages);
  }

  private boolean isPassive(NodeId id) {
    return passives != null && passives.has(id);
  }

  @Override
  public void force(DurabilityRule.Sync sync) {
    times.begins(System.nanoTime());
    journal.sync(new Force(sync));
  }

  /** Whether the disk has taken much longer than usual in the last seconds. Thread-safe. */
  public boolean isDiskSlow() {
    return times.areSlow(System.nanoTime());
  }

  @Override
  public long forced() {
    return forced;
  }

  @Override
  public void deleteBeforeCheckpoint() throws StorageException {
    long position = checkpoint;
    if (position != NONE && reading.isPresent()) {
      reading.get().values.dropBeforeCheckpoint();
      reading.get().reads.afterReads(() -> journal.dropBefore(position));
    } else if (position != NONE) {
      journal.dropBefore(position);
    }
  }

  /** One force, and its result on the event loop. */
  private final class Force implements Journal.SyncListener, LoopTask {
    private final DurabilityRule.Sync sync;
    private final Runnable measured = measurements.forcing();
    /** While this is the loop's last turn, no peer has voted. */
    private final long proposedIn;
    private StorageException failure;

    Force(DurabilityRule.Sync sync) {
      this.sync = sync;
      this.proposedIn =
          sync.isForOwnVote() && needsVotesOfPeers.getAsBoolean() ? turns.getAsLong() : NONE;
    }

    @Override
    public boolean isUrgent() {
      return failure != null || turns.getAsLong() != proposedIn;
    }

    @Override
    public void durable(long position) {
      times.ends(System.nanoTime());
      measured.run();
      boolean more = sync.onDisk();
      forced = sync.records();
      if (more) {
        poster.accept(this);
      }
    }

    @Override
    public void failed(StorageException cause) {
      failure = cause;
      poster.accept(this);
    }

    @Override
    public void run() throws StorageException {
      if (failure != null) {
        throw failure;
      }
      sync.release();
    }
  }
}
