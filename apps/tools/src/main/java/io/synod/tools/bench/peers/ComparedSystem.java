package io.synod.tools.bench.peers;

import io.synod.api.replication.Outcome;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.Deployment;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A replicated system whose nodes all run in this process, over loopback, each with its own files.
 * It answers a command when the command is applied and a majority has it; see {@link Setup}.
 */
public interface ComparedSystem extends AutoCloseable {
  /** Provides a system by name; found by ServiceLoader. */
  interface Provider {
    /** The name for {@code --peers}. */
    String name();

    /** Starts the nodes; blocks until they accept commands. */
    ComparedSystem start(Setup setup, Wiring wiring) throws Exception;

    /** Why the system cannot be measured like this; empty if it can. */
    default Optional<String> lacks(Deployment deployment) {
      return Optional.empty();
    }
  }

  /** Submits a command to the leader. May be called on any thread; does not block for long. */
  CompletionStage<Outcome> submit(byte[] command);

  /** The number of commands that this node has applied. May be called on any thread. */
  long applied(int node);

  @Override
  void close() throws IOException;
}
