package io.synod.runtime.node;

import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.runtime.node.loop.Waits;
import io.synod.security.SafeLog;
import java.util.concurrent.CompletableFuture;

/** A node that votes and listens, while its state machine may still restore or replay. */
public final class Starting<N> {
  private static final SafeLog LOG = SafeLog.of(NodeStarter.class);
  private static final long LOOK_MILLIS = 100;
  /** A container also blocks threads for a moment when there is no deadlock. */
  private static final int LOOKS = 3;

  private final N node;
  private final CompletableFuture<Void> replayed;
  private final Shutdown shutdown;
  private final Thread machine;

  Starting(N node, CompletableFuture<Void> replayed, Shutdown shutdown, Thread machine) {
    this.node = node;
    this.replayed = replayed;
    this.shutdown = shutdown;
    this.machine = machine;
  }

  public N node() {
    return node;
  }

  /** Blocks until the state machine has applied the journal. Throws why the node has ended. */
  public N awaitReplay() throws StorageException, TransportException {
    NodeStarter.await(replayed, shutdown);
    return node;
  }

  /**
   * Like {@link #awaitReplay}, but returns early if waiting would deadlock with the creation of a
   * bean.
   */
  public N awaitReplayIfPossible() throws StorageException, TransportException {
    BeanCreation creation = BeanCreation.ofThisThread();
    CompletableFuture<?> over = CompletableFuture.anyOf(replayed, shutdown.done());
    for (int blocked = 0; blocked < LOOKS; blocked = creation.blocks(machine) ? blocked + 1 : 0) {
      if (endsSoon(over)) {
        return awaitReplay();
      }
    }
    LOG.info("{} waits for a bean that needs the node, so the node is given out before its state"
        + " machine has applied the journal. Requests wait for that", machine.getName());
    return node;
  }

  /** An interrupt does not shorten the wait, or the caller would spin. */
  private static boolean endsSoon(CompletableFuture<?> over) {
    boolean interrupted = Thread.interrupted();
    boolean ends = Waits.endsWithin(over, LOOK_MILLIS);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return ends;
  }
}
