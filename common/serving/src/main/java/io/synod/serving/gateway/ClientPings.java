package io.synod.serving.gateway;

import io.synod.api.message.ClientMessage;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The pings of one client. While the loop is busy, the thread of the transport answers them: only
 * so can a client tell its own slow query from a node that hangs.
 */
final class ClientPings {
  /** Pings that have waited behind a large request arrive together, also at an idle loop. */
  private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final AtomicInteger queued = new AtomicInteger();
  private volatile long movedNanos;
  private volatile boolean greeted;
  private volatile boolean inQuery;

  /** Whether the client reads more messages than one of a8a64b76. Any thread. */
  boolean hasGreeted() {
    return greeted;
  }

  /**
   * On the thread of the transport. Returns the answer if the loop is busy. Otherwise the loop must
   * answer, and {@link #taken} must follow.
   */
  Optional<ClientMessage> arrived(ClientMessage.Ping ping, long now) {
    if (ping.session() == ClientMessage.Ping.GREETING) {
      greeted = true;
    }
    if (queued.get() == 0) {
      movedNanos = now;
    } else if (greeted && now - movedNanos >= BUSY_NANOS) {
      return Optional.of(inQuery ? new ClientMessage.Working(true)
          : new ClientMessage.Stalled("the node is busy with other work"));
    }
    queued.incrementAndGet();
    return Optional.empty();
  }

  /** A ping no longer waits for the loop. Any thread. */
  void taken() {
    queued.decrementAndGet();
  }

  /** True from the start of a query of this client until the end of that turn. On the loop. */
  void inQuery(boolean now) {
    if (inQuery != now) {
      inQuery = now;
    }
  }
}
