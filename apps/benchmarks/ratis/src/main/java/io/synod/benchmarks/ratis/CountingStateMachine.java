package io.synod.benchmarks.ratis;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/** Does the same work as the state machine in the benchmark of Synod: a count and a sum. */
@SuppressWarnings("NonAtomicVolatileUpdate") // one thread counts, others only read
final class CountingStateMachine extends BaseStateMachine {
  private final Runnable delay;
  private long sum;
  private volatile long count;

  CountingStateMachine(Runnable delay) {
    this.delay = delay;
  }

  long count() {
    return count;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    delay.run();
    sum = sum * 31 + entry.getStateMachineLogEntry().getLogData().size();
    count = count + 1;
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return CompletableFuture.completedFuture(Message.EMPTY);
  }
}
