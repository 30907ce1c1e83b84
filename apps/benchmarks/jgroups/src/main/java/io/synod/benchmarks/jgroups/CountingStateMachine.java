package io.synod.benchmarks.jgroups;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import org.jgroups.raft.StateMachine;

/** Does the same work as the state machine in the benchmark of Synod: a count and a sum. */
@SuppressWarnings("NonAtomicVolatileUpdate") // one thread counts, others only read
final class CountingStateMachine implements StateMachine {
  private static final byte[] NOTHING = {};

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
  public byte[] apply(byte[] data, int offset, int length, boolean serializeResponse) {
    delay.run();
    sum = sum * 31 + length + data[offset];
    count = count + 1;
    return NOTHING;
  }

  @Override
  public void readContentFrom(DataInput in) throws IOException {
    sum = in.readLong();
    count = in.readLong();
  }

  @Override
  public void writeContentTo(DataOutput out) throws IOException {
    out.writeLong(sum);
    out.writeLong(count);
  }
}
