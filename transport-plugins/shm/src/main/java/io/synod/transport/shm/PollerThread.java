package io.synod.transport.shm;

import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * The thread of a node's shared memory. It polls for messages, as in Lynch's simulation, with
 * pauses that grow while there are none. Fifty times a second it records that the node is alive,
 * and checks the channels.
 */
final class PollerThread implements Runnable {
  private static final long MAINTENANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int SPINS = 10;
  private static final int YIELDS = 10;
  private static final long FIRST_SLEEP = TimeUnit.MICROSECONDS.toNanos(20);

  private final ShmContext context;
  private final ListenerDirectory directory;
  private final RingPoller poller;
  private final Supplier<Map<NodeId, OutboundRing>> channels;
  private final IdleStrategy idle;
  private final Map<OutboundRing, RingConnector> lines = new HashMap<>();
  private PeerAddress own;
  private Thread thread;
  private volatile boolean closed;

  PollerThread(
      ShmContext context, ListenerDirectory directory, RingPoller poller,
      Supplier<Map<NodeId, OutboundRing>> channels, Duration sleep) {
    this.context = context;
    this.directory = directory;
    this.poller = poller;
    this.channels = channels;
    this.idle = sleep.isZero() ? new BusySpinIdleStrategy() : new BackoffIdleStrategy(
        SPINS, YIELDS, Math.min(FIRST_SLEEP, sleep.toNanos()), sleep.toNanos());
  }

  void start(PeerAddress listening) {
    own = listening;
    thread = new Thread(this, "synod-shm-" + context.run().endpoint().self());
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void run() {
    long maintained = System.nanoTime() - MAINTENANCE_NANOS;
    while (!closed) {
      try {
        long now = System.nanoTime();
        if (now - maintained >= MAINTENANCE_NANOS) {
          maintained = now;
          maintain(now);
        }
        idle.idle(turn());
      } catch (RuntimeException | InternalError e) {
        context.log()
            .warn("thread", "", context.name() + ": the thread of shared memory continues after "
                + e);
      }
    }
    lines.values().forEach(RingConnector::close);
    poller.close();
    directory.close();
  }

  private int turn() {
    int work = poller.poll();
    for (RingConnector connector : lines.values()) {
      work += connector.out().pushMore();
    }
    return work;
  }

  private void maintain(long now) {
    Map<NodeId, OutboundRing> current = channels.get();
    poller.maintain(now, current.keySet());
    lines.values().removeIf(connector -> {
      if (connector.out().isClosed()) {
        connector.close();
      }
      return connector.out().isClosed();
    });
    for (OutboundRing out : current.values()) {
      lines.computeIfAbsent(out, o -> new RingConnector(context, o, own)).maintain(now);
    }
  }

  /** Returns when nothing more will be delivered. */
  void close() {
    closed = true;
    boolean interrupted = false;
    while (thread.isAlive() && Thread.currentThread() != thread) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
