package io.synod.tools.bench.move;

import io.synod.api.replication.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A replicated system with twice as many nodes as voters, each in its own process. One thread calls
 * the methods, but any thread may use {@link #sender}'s result.
 */
public interface ReconfigurableSystem extends AutoCloseable {
  /** The heap of each process. */
  long HEAP_BYTES = 1L << 30;

  /** Provides a system by name for {@code --peers}; found by ServiceLoader. */
  interface Provider {
    /** The name for {@code --peers}. */
    String name();

    /** Starts the system; the first half of the nodes votes. Blocks until it accepts commands. */
    ReconfigurableSystem start(int voters, Path directory) throws IOException, InterruptedException;
  }

  /** Submits commands from now on. A command takes the same route before and after a move. */
  Function<byte[], CompletionStage<Outcome>> sender() throws InterruptedException;

  /**
   * Lets the nodes from this index on vote, and the others only learn.
   *
   * @return completes when the change is active; fails if it will not become active
   */
  CompletionStage<Void> voters(int from);

  @Override
  void close() throws IOException;
}
