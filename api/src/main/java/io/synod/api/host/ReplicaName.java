package io.synod.api.host;

import io.synod.api.model.NodeId;
import java.util.Optional;

/**
 * The name of a replica as a member of its group, such as {@code 17-h1}. Its status and its
 * measurements use these names. No number is used twice in a cluster.
 */
public record ReplicaName(long number, NodeId host) {
  /** The name of the member. */
  public NodeId id() {
    return NodeId.of(number + "-" + host);
  }

  /** The reverse of {@link #id}; empty for any other name, such as that of a passive acceptor. */
  public static Optional<ReplicaName> of(NodeId id) {
    int dash = id.name().indexOf('-');
    try {
      return dash < 0 ? Optional.empty() : Optional.of(new ReplicaName(
          Long.parseLong(id.name().substring(0, dash)), NodeId.of(id.name().substring(dash + 1))))
          .filter(named -> named.id().equals(id));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
