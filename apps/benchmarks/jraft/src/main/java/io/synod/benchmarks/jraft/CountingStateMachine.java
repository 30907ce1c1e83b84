package io.synod.benchmarks.jraft;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import java.nio.ByteBuffer;

/** Does the same work as the state machine in the benchmark of Synod: a count and a sum. */
@SuppressWarnings("NonAtomicVolatileUpdate") // one thread counts, others only read
final class CountingStateMachine extends StateMachineAdapter {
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
  public void onApply(Iterator entries) {
    while (entries.hasNext()) {
      ByteBuffer command = entries.getData();
      delay.run();
      sum = sum * 31 + command.remaining() + command.get(command.position());
      count = count + 1;
      if (entries.done() != null) {
        entries.done().run(Status.OK());
      }
      entries.next();
    }
  }
}
