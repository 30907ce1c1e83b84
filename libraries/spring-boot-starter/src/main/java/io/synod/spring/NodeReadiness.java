package io.synod.spring;

import io.synod.api.node.Node;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;

/**
 * The availability of an application that accepts traffic only while its node has no problem, like
 * {@code /ready} of a server. It asks the node each time and publishes no events, because those
 * would overwrite the readiness that the application itself has published.
 */
final class NodeReadiness extends ApplicationAvailabilityBean {
  /** Listeners are created early, and must not start the node. */
  private final ObjectProvider<Node> nodes;

  NodeReadiness(ObjectProvider<Node> nodes) {
    this.nodes = nodes;
  }

  /** The source of an event that refuses traffic for the node is the text of its problem. */
  @Override
  public <S extends AvailabilityState> AvailabilityChangeEvent<S> getLastChangeEvent(
      Class<S> type) {
    AvailabilityChangeEvent<S> published = super.getLastChangeEvent(type);
    if (published == null || published.getState() != ReadinessState.ACCEPTING_TRAFFIC) {
      return published;
    }
    return nodes.stream().flatMap(node -> NodeHealth.of(node).health().problem().stream())
        .findFirst()
        .map(why -> new AvailabilityChangeEvent<>(why, type.cast(ReadinessState.REFUSING_TRAFFIC)))
        .orElse(published);
  }
}
