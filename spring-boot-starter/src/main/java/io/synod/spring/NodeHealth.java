package io.synod.spring;

import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/** Up if the node runs and reports no problem, like {@code /ready} of a server. */
final class NodeHealth extends AbstractHealthIndicator {
  private static final long MAX_SECONDS = 5;

  private final Node node;

  NodeHealth(Node node) {
    super("the node does not answer");
    this.node = node;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) throws Exception {
    NodeStatus status = node.status().toCompletableFuture().get(MAX_SECONDS, TimeUnit.SECONDS);
    health.status(status.problem().isEmpty() ? "UP" : "DOWN")
        .withDetail("node", status.node().name())
        .withDetail("leader", status.leader().map(leader -> leader.name()).orElse("none"))
        .withDetail("applied", status.applied().number());
    status.problem().ifPresent(problem -> health.withDetail("problem", problem));
  }
}
