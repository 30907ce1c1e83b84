package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("realtime")
class LeaderTransferTest {
  @Test
  void aNodeThatIsNoMemberIsRefusedAsSuch() throws Exception {
    try (Node node = Synod.node().set("synod.node", "n1").set("synod.members", "n1@transfer:1")
        .set("synod.variant", "crash-stop").set("synod.transport", "local")
        .stateMachine(new CountingMachine()).start()) {
      assertThatThrownBy(
          () -> node.membership().transferLeadership(NodeId.of("n9")).toCompletableFuture().get())
          .hasRootCauseMessage("n9 is not a member; the members are [n1]");
    }
  }
}
