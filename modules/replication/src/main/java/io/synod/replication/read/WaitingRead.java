package io.synod.replication.read;

import io.synod.api.replication.ReplicatedStateMachine.Reader;
import java.util.List;

/** A read that is not answered yet; the node answers it when {@code index} is applied. */
record WaitingRead(long index, byte[] query, long deadlineNanos, Reader then) {
  WaitingRead at(long newIndex) {
    return new WaitingRead(newIndex, query, deadlineNanos, then);
  }

  /** Moves the overdue reads to {@code late}. */
  static void takeLate(List<WaitingRead> reads, long now, List<WaitingRead> late) {
    reads.removeIf(read -> {
      boolean overdue = read.deadlineNanos() - now <= 0;
      if (overdue) {
        late.add(read);
      }
      return overdue;
    });
  }
}
