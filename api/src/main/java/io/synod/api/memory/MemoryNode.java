package io.synod.api.memory;

import io.synod.api.abd.AbdNode;
import java.util.concurrent.CompletionStage;

/**
 * A running node of a cluster of atomic registers. The methods behave as those of {@link AbdNode}.
 *
 * @deprecated Use {@link AbdNode}.
 */
@Deprecated
public interface MemoryNode extends SharedMemory, AutoCloseable {
  /** Counts the operations of this node since its start. */
  CompletionStage<Counts> counts();

  /** Completes when the node has ended; fails if it failed. */
  CompletionStage<Void> stopped();

  @Override
  void close();

  /** Stops the node without forcing anything to disk. */
  void kill();
}
