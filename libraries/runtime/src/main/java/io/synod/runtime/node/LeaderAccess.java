package io.synod.runtime.node;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The view of {@link Node#asLeader}: only its commands differ from those of the node. */
record LeaderAccess(Node node, Function<byte[], CompletionStage<Outcome>> fenced)
    implements ClusterAccess {
  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    return fenced.apply(command);
  }

  @Override
  public CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query) {
    return node.read(mode, minIndex, query);
  }

  @Override
  public CompletionStage<LogOutcome> readLog(Position after, int maxBytes) {
    return node.readLog(after, maxBytes);
  }

  @Override
  public Optional<String> groupName() {
    return node.groupName();
  }

  @Override
  public ClusterId hostsId() {
    return node.hostsId();
  }

  @Override
  public ClusterAccess group(String name) {
    if (!groupName().equals(Optional.of(name))) {
      throw new IllegalArgumentException("the leadership of " + node + " does not cover the group '"
          + name + "': reach it through the host, and put the fencing token into the command");
    }
    return this;
  }
}
