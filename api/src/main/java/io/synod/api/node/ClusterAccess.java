package io.synod.api.node;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The way of a program to a replicated state: a {@link Node}, a {@code SynodClient}, or the client
 * of a host. Any thread may call. Stages complete normally, also if the request was refused. Later
 * releases may add methods.
 */
public interface ClusterAccess {
  /** As {@link Node#submit}. */
  CompletionStage<Outcome> submit(byte[] command);

  /** As {@link Node#read(ReadMode, InstanceId, byte[])}. */
  CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query);

  /** As {@link Node#readLog}. */
  CompletionStage<LogOutcome> readLog(Position after, int maxBytes);

  /** The group of hosts to which requests go; empty at a single node, or if none is chosen. */
  default Optional<String> groupName() {
    return Optional.empty();
  }

  /**
   * Tells these hosts from others that have groups of the same names. Only a host and its replicas
   * know it; elsewhere it is {@link ClusterId#NONE}.
   */
  default ClusterId hostsId() {
    return ClusterId.NONE;
  }

  /**
   * The way to a group of the same hosts, wherever its replicas are. Does not block.
   *
   * @throws IllegalArgumentException if no group can have that name, or this is a single node
   */
  default ClusterAccess group(String name) {
    throw new IllegalArgumentException(
        "a single node has no groups, so it cannot reach '" + name + "'");
  }
}
