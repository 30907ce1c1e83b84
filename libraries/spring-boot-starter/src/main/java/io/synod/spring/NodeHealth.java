package io.synod.spring;

import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * What the health indicator and the readiness report about a node, with any version of Spring Boot.
 */
record NodeHealth(Optional<String> problem, Map<String, Object> details) {
  private static final long MAX_SECONDS = 5;

  /** Up if the node runs and reports no problem, like {@code /ready} of a server. Blocks. */
  static NodeHealth of(Node node) {
    try {
      return of(node.status().toCompletableFuture().get(MAX_SECONDS, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return down(e);
    } catch (ExecutionException | TimeoutException | RuntimeException e) {
      return down(e);
    }
  }

  private static NodeHealth of(NodeStatus status) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("node", status.node().name());
    details.put("leader", status.leader().map(leader -> leader.name()).orElse("none"));
    details.put("applied", status.applied().number());
    status.problem().ifPresent(problem -> details.put("problem", problem));
    return new NodeHealth(status.problem(), details);
  }

  private static NodeHealth down(Exception cause) {
    return new NodeHealth(
        Optional.of("the node does not answer: " + cause), Map.of("error", cause.toString()));
  }

  /** The code of Spring's status. */
  String status() {
    return problem.isEmpty() ? "UP" : "DOWN";
  }
}
