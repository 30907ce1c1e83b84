package io.synod.runtime;

import io.synod.api.node.Node;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.node.Starting;
import java.util.concurrent.Executor;

/** Starts a node for a container, which must know the node before the state machine runs. */
public final class TwoStepStart {
  private TwoStepStart() {}

  /**
   * As {@link NodeBuilder#start}, but does not wait for the state machine.
   *
   * @param handOver gets the tasks that pass work to the state machine, one at a time. It may
   *     delay them, but must not block
   */
  public static Starting<Node> begin(NodeBuilder builder, Executor handOver)
      throws InvalidConfigurationException, StorageException, TransportException {
    return StartFailures.explained(() -> builder.begin(handOver));
  }
}
