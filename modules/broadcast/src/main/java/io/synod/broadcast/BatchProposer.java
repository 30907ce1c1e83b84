package io.synod.broadcast;

import io.synod.api.broadcast.Batch;
import io.synod.api.broadcast.TotalOrderBroadcast.RunLimit;
import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.broadcast.TotalOrderBroadcast.TimeSource;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.consensus.RoundBasedConsensus.Status;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/** Decides when the leader proposes the messages in the queue, and puts them into batches. */
final class BatchProposer {
  /** What an acceptor stores for an instance besides its value. */
  private static final long INSTANCE_OVERHEAD = 200;

  private final RoundBasedConsensus consensus;
  private final Learner learner;
  private final ProposalQueue queue;
  private final BatchDelay delay;
  private final Overlap overlap;
  private final int window;
  private final int batchCount;
  private final long batchBytes;
  /** All acceptors hold the undecided values in memory, and a new leader gets them at once. */
  private final long windowBytes;
  private TimeSource time = first -> 0;
  private LongSupplier undecidedLimit = () -> Long.MAX_VALUE;
  private boolean timeDue;
  /** This node has proposed a value since it began to lead. */
  private boolean proposing;
  /** The instance of that value. */
  private InstanceId firstProposed = InstanceId.NONE;
  /** How many instances this leader has filled with SKIP before that value. */
  private int skipped;
  /** A fenced message waits until the queue has given out so many messages. */
  private long fencedUntil;

  BatchProposer(
      NodeContext context, RoundBasedConsensus consensus, Learner learner, ProposalQueue queue) {
    this.consensus = consensus;
    this.learner = learner;
    this.queue = queue;
    this.delay = new BatchDelay(context);
    this.window = context.settings().get(BroadcastSettings.WINDOW);
    this.overlap = new Overlap(context, window);
    this.batchCount = context.settings().get(BroadcastSettings.BATCH_COUNT);
    this.batchBytes = context.settings().get(BroadcastSettings.BATCH_BYTES);
    this.windowBytes = context.settings().get(BroadcastSettings.QUEUE_BYTES) / 2;
  }

  void timeFrom(TimeSource source) {
    time = source;
  }

  void limitUndecided(LongSupplier bytes) {
    undecidedLimit = bytes;
  }

  /** A run is never split, so it must fit into a batch and into the queue. */
  RunLimit acceptRuns(ToIntFunction<byte[]> commands) {
    queue.countBy(commands);
    return new RunLimit(Math.min(batchCount, queue.maxCount()), batchBytes);
  }

  SubmitResult add(byte[] message) {
    overlap.arrived();
    return queue.add(message);
  }

  SubmitResult addFenced(byte[] message) {
    SubmitResult result = add(message);
    fencedUntil = queue.taken() + queue.count();
    return result;
  }

  /**
   * Behind an undecided instance, a successor could miss a batch and use that instance itself. A
   * third leader could then still find the batch, and choose it after the successor's.
   */
  private int allowedInFlight() {
    return queue.taken() < fencedUntil ? 1 : window;
  }

  void roundTrip(long nanos) {
    overlap.roundTrip(nanos);
  }

  /** The log time must be proposed soon, also if no message waits. */
  void proposeLogTime() {
    timeDue = true;
  }

  /** The first instance of this leader; empty until it is delivered. */
  Optional<InstanceId> firstDelivered() {
    boolean delivered =
        leading() && proposing && !learner.delivered().before(firstProposed);
    return delivered ? Optional.of(firstProposed) : Optional.empty();
  }

  private boolean leading() {
    return consensus.status() == Status.READY;
  }

  /** The instances of this leader up to that one are decided. */
  void decided(InstanceId upTo) {
    overlap.decided(upTo);
    if (consensus.inFlight() == 0 && !overlap.pays()) {
      delay.decided(queue.count());
    }
  }

  /** This node no longer leads. */
  void stop() {
    proposing = false;
    skipped = 0;
    fencedUntil = 0;
    timeDue = false;
    queue.clear();
    overlap.stop();
  }

  /**
   * Proposes at once if no instance is running. Otherwise collects messages until that instance is
   * decided or their batch is full, so that each instance, and each force of the disk, serves as
   * many messages as possible. It stops collecting earlier if an {@link Overlap} is due.
   */
  void propose() {
    boolean idle = consensus.inFlight() == 0;
    boolean wanted = idle && !delay.shouldWait(queue.count())
        ? !queue.isEmpty() || timeDue
        : queue.fills(batchCount, batchBytes) || !queue.isEmpty() && overlap.isDue();
    timeDue = false;
    // The log time continues from the time in the entries of earlier leaders.
    boolean may =
        leading() && (proposing || idle && learner.delivered().equals(learner.decided()));
    if (wanted && may && !proposing && skipped <= window && (skipped > 0 || time.couldJump())) {
      skipInstancesOfEarlierLeaders();
      return;
    }
    while (wanted && may && consensus.inFlight() < allowedInFlight()
        && consensus.inFlightBytes() < windowBytes) {
      long room = room() - INSTANCE_OVERHEAD - Batch.HEADER;
      long now = room < queue.firstBytes() ? TimeSource.UNKNOWN : time.write(!proposing);
      if (now == TimeSource.UNKNOWN) {
        return;
      }
      if (!proposing) {
        proposing = true;
        firstProposed = learner.decided().next(); // nothing else is in flight
      }
      int before = queue.count();
      Value batch = queue.takeBatch(now, batchCount, Math.min(batchBytes, room));
      delay.proposed(before - queue.count());
      consensus.propose(batch);
      overlap.proposed(learner.decided().plus(consensus.inFlight()));
      wanted = queue.fills(batchCount, batchBytes);
      may = leading();
    }
  }

  /**
   * An earlier leader may have proposed a window of batches and a change of members that phase 1
   * has not found. A later phase 1 could still find them, and choose them next to this leader's
   * entries. That is impossible once their instances are decided.
   */
  private void skipInstancesOfEarlierLeaders() {
    while (skipped <= window && consensus.inFlight() < window && room() > INSTANCE_OVERHEAD) {
      skipped++;
      consensus.propose(Value.SKIP);
    }
  }

  /** How large the next batch may be. */
  private long room() {
    long limit = undecidedLimit.getAsLong();
    return limit == Long.MAX_VALUE ? limit
        : limit - consensus.inFlightBytes() - consensus.inFlight() * INSTANCE_OVERHEAD;
  }
}
