package io.synod.runtime.node.io;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.callbacks.Watchdog;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;

/**
 * Repeats the last heartbeat of a single node while its loop is in a long turn, so that peers can
 * tell a busy state machine from a dead process. The network may duplicate any message, so no
 * election has to know. It gives up on a turn that seems to hang.
 */
public final class StandIn {
  /** Below the time-outs of idle connections and of a leader's listeners. */
  static final long LIMIT_NANOS = Duration.ofSeconds(3).toNanos();

  private final Watchdog.Work loop;
  private final BiPredicate<NodeId, Message> network;
  private final long periodNanos;
  private final AtomicLong covered = new AtomicLong();
  private volatile Heartbeat last;
  /** Only the thread of {@link #look} uses these. */
  private long turn = -1;
  private long turnSeenAt;
  private long lookedAt;

  private record Heartbeat(Message message, Set<NodeId> receivers) {}

  /** {@code network} is {@code Transport.sendAside}; the period is that of heartbeats. */
  public StandIn(Watchdog.Work loop, BiPredicate<NodeId, Message> network, long periodNanos) {
    this.loop = loop;
    this.network = network;
    this.periodNanos = periodNanos;
  }

  /** Starts the thread. */
  public void runUntil(CompletableFuture<?> end, String name) {
    Thread thread = new Thread(() -> {
      while (!end.isDone() && !Thread.currentThread().isInterrupted()) {
        look(System.nanoTime());
        LockSupport.parkNanos(this, periodNanos);
      }
    }, name);
    thread.setDaemon(true);
    thread.start();
    end.thenRun(() -> LockSupport.unpark(thread));
  }

  /** The loop has sent this heartbeat. */
  public void sent(NodeId to, Message heartbeat) {
    if (last == null || !last.message().equals(heartbeat)) {
      last = new Heartbeat(heartbeat, ConcurrentHashMap.newKeySet());
    }
    last.receivers().add(to);
  }

  /** For how long it has stood in so far. Any thread. */
  public long coveredNanos() {
    return covered.get();
  }

  void look(long now) {
    long current = loop.thread() == null ? -1 : loop.step();
    if (current < 0 || current != turn) {
      turn = current;
      turnSeenAt = now;
    } else if (now - turnSeenAt < LIMIT_NANOS && repeat(last)) {
      // After a pause of the whole process, the peers have not heard this thread either.
      covered.addAndGet(Math.min(now - lookedAt, 2 * periodNanos));
    }
    lookedAt = now;
  }

  private boolean repeat(Heartbeat heartbeat) {
    boolean sent = false;
    if (heartbeat != null) {
      for (NodeId to : heartbeat.receivers()) {
        sent |= network.test(to, heartbeat.message());
      }
    }
    return sent;
  }
}
