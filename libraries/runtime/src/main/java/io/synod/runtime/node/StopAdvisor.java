package io.synod.runtime.node;

import io.synod.api.model.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Says whether a member may be stopped. Every started node implements it. */
public interface StopAdvisor {
  /**
   * Why the service might not go on without that member; empty if it would. Asks the others, which
   * can take seconds. Fails with an IllegalArgumentException if there is no such member.
   */
  CompletionStage<Optional<String>> whyNeeded(NodeId member);
}
