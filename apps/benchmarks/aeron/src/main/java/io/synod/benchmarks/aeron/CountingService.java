package io.synod.benchmarks.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.synod.tools.load.MachineDelays;
import org.agrona.DirectBuffer;

/**
 * Does the same work as the state machine in the benchmark of Synod: a count and a sum. The answer
 * is the first eight bytes of the command, which identify it.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // one thread counts, others only read
final class CountingService implements ClusteredService {
  private final MachineDelays delays;
  private final Runnable delay;
  private Cluster cluster;
  private long sum;
  private volatile long count;

  CountingService(MachineDelays delays, int node) {
    this.delays = delays;
    this.delay = delays.at(node);
  }

  long count() {
    return count;
  }

  @Override
  public void onStart(Cluster started, Image snapshot) {
    cluster = started;
  }

  @Override
  public void onSessionMessage(ClientSession session, long timestamp, DirectBuffer buffer,
      int offset, int length, Header header) {
    delay.run();
    sum = sum * 31 + length + buffer.getByte(offset);
    count = count + 1;
    if (session != null) {
      while (session.offer(buffer, offset, Long.BYTES) < 0 && !session.isClosing()) {
        cluster.idleStrategy().idle();
      }
    }
  }

  @Override
  public void onSessionOpen(ClientSession session, long timestamp) {}

  @Override
  public void onSessionClose(ClientSession session, long timestamp, CloseReason reason) {}

  @Override
  public void onTimerEvent(long correlationId, long timestamp) {}

  @Override
  public void onTakeSnapshot(ExclusivePublication snapshot) {}

  @Override
  public void onRoleChange(Cluster.Role role) {
    if (role == Cluster.Role.LEADER) {
      delays.leads(cluster.memberId());
    }
  }

  @Override
  public void onTerminate(Cluster terminated) {}
}
