package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.ChangePlan;
import io.synod.api.model.ConsensusMode;
import io.synod.api.node.Node;
import org.junit.jupiter.api.Test;

/** {@link Change.Variant} at a running node. */
class ChangeOfVariantTest extends OwnNodes {
  private static ChangeOutcome change(Node node, String name) throws Exception {
    return node.membership().change(new Change.Variant(name), step -> { })
        .toCompletableFuture().get();
  }

  @Test
  void aNodePlansMakesAndRefusesChanges() throws Exception {
    try (Node node = builder().start()) {
      takesACommand(node);
      ChangePlan plan =
          node.membership().plan(new Change.Variant("paxos")).toCompletableFuture().get();
      assertThat(plan.refusals()).isEmpty();
      assertThat(plan.warnings()).anyMatch(text -> text.contains("synod.broadcast.window = 1"));
      assertThat(change(node, "paxos")).isInstanceOfSatisfying(ChangeOutcome.Active.class,
          active -> assertThat(active.configuration().mode()).contains(ConsensusMode.CLASSIC));
      assertThat(change(node, "abd")).isInstanceOfSatisfying(ChangeOutcome.Refused.class,
          refused -> assertThat(refused.reason()).contains("registers instead of a log"));
      takesACommand(node);
    }
  }
}
