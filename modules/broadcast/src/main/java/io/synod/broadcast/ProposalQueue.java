package io.synod.broadcast;

import io.synod.api.broadcast.Batch;
import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.model.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * Messages that are accepted and not proposed yet; their number and total size are limited. A
 * message counts as often as it has commands.
 */
final class ProposalQueue {
  private final ArrayDeque<byte[]> messages = new ArrayDeque<>();
  /** The waiting messages that arrived when a whole window of batches was already waiting. */
  private final TreeSet<byte[]> backlog = new TreeSet<>(Arrays::compare);
  private final long maxBytes;
  private final int maxCount;
  private final long windowCount;
  private final long windowBytes;
  private ToIntFunction<byte[]> commands = message -> 1;
  private int count;
  private long bytes;
  private long taken;
  /** The size that all of them would take in one batch. */
  private long batched;

  /** {@code windowCount} and {@code windowBytes} fill all instances that may be in progress. */
  ProposalQueue(long maxBytes, int maxCount, long windowCount, long windowBytes) {
    this.maxBytes = maxBytes;
    this.maxCount = maxCount;
    this.windowCount = windowCount;
    this.windowBytes = windowBytes;
  }

  void countBy(ToIntFunction<byte[]> counter) {
    commands = counter;
  }

  int maxCount() {
    return maxCount;
  }

  /**
   * Senders repeat a message that waits for long. If the copies waited too, the queue would get
   * slower with each repetition. While it is short, looking for copies is not worth the time.
   */
  SubmitResult add(byte[] message) {
    boolean isLong = fills(windowCount, windowBytes);
    if (isLong && backlog.contains(message)) {
      return SubmitResult.ACCEPTED;
    }
    int more = commands.applyAsInt(message);
    if (count > 0 && (count + more > maxCount || bytes + message.length > maxBytes)) {
      return SubmitResult.OVERLOADED;
    }
    if (isLong) {
      backlog.add(message);
    }
    messages.add(message);
    count += more;
    bytes += message.length;
    batched += Batch.sizeOf(message.length);
    return SubmitResult.ACCEPTED;
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }

  int count() {
    return count;
  }

  /** How many messages were proposed since the start. */
  long taken() {
    return taken;
  }

  long bytes() {
    return bytes;
  }

  /** The size that the first message takes in a batch; 0 if there is none. */
  long firstBytes() {
    return messages.isEmpty() ? 0 : Batch.sizeOf(messages.peek().length);
  }

  /** Whether the next batch is full, so that no later message could be part of it. */
  boolean fills(long batchCount, long batchBytes) {
    return count >= batchCount || batched >= batchBytes;
  }

  /** Takes the next batch: the first message, if there is one, then as many as fit. */
  Value takeBatch(long timeMillis, int batchCount, long batchBytes) {
    List<byte[]> batch = new ArrayList<>(Math.min(messages.size(), 1024));
    long size = 0;
    long full = taken + batchCount;
    while (!messages.isEmpty()) {
      size += Batch.sizeOf(messages.peek().length);
      int more = commands.applyAsInt(messages.peek());
      if ((size > batchBytes || taken + more > full) && !batch.isEmpty()) {
        break;
      }
      byte[] message = messages.poll();
      if (!backlog.isEmpty()) {
        backlog.remove(message);
      }
      bytes -= message.length;
      batched -= Batch.sizeOf(message.length);
      batch.add(message);
      taken += more;
      count -= more;
    }
    return Batch.encode(timeMillis, batch);
  }

  void clear() {
    messages.clear();
    backlog.clear();
    count = 0;
    bytes = 0;
    batched = 0;
  }
}
