package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  @Test
  void aRefusalSuggestsOnlyMembersThatMayLead(@TempDir Path directory) throws Exception {
    try (Node node = Synod.node().set("synod.node", "n1")
        .set("synod.members", "n1@refusal:1,n2@refusal:2,w@refusal:3=auxiliary")
        .set("synod.variant", "cheap-paxos").set("synod.transport", "local")
        .set("synod.data", directory.toString())
        .stateMachine(new CountingMachine()).start()) {
      assertThatThrownBy(
          () -> node.membership().transferLeadership(NodeId.of("w")).toCompletableFuture().get())
          .hasRootCauseMessage("w may not lead in era 0; choose one of [n1, n2]");
    }
  }
}
