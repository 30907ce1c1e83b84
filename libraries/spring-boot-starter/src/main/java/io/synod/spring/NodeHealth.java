package io.synod.spring;

import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The {@link Health} of a node, as the health indicators of all versions of Spring show it. */
record NodeHealth(Health health, Map<String, Object> details) {
  /** Blocks. */
  static NodeHealth of(Node node) {
    CompletableFuture<NodeStatus> asked =
        CompletableFuture.completedFuture(node).thenCompose(Node::status);
    Health health = Health.of(asked).toCompletableFuture().join();
    if (!asked.isDone() || asked.isCompletedExceptionally()) {
      return new NodeHealth(health, Map.of("error", health.problem().orElseThrow()));
    }
    NodeStatus status = asked.join();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("node", status.node().name());
    details.put("leader", status.leader().map(leader -> leader.name()).orElse("none"));
    details.put("applied", status.applied().number());
    health.problem().ifPresent(problem -> details.put("problem", problem));
    return new NodeHealth(health, details);
  }

  /** The code of Spring's status. */
  String status() {
    return health.isReady() ? "UP" : "DOWN";
  }
}
