package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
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
  void aMemberThatIsStillStartingGetsTheLeadership(@TempDir Path directory) throws Exception {
    try (Node n1 = start("n1", directory); Node n2 = start("n2", directory)) {
      try (Node n3 = start("n3", directory)) {
        for (Node node : List.of(n1, n2, n3)) {
          assertThat(node.submit(new byte[1]).toCompletableFuture().get())
              .isInstanceOf(Outcome.Applied.class);
        }
        n1.membership().transferLeadership(NodeId.of("n1")).toCompletableFuture().get();
      }
      CompletionStage<NodeId> transfer = n1.membership().transferLeadership(NodeId.of("n3"));
      try (Node n3 = start("n3", directory)) {
        assertThat(transfer.toCompletableFuture().get())
            .isEqualTo(n3.status().toCompletableFuture().get().node());
      }
    }
  }

  private static Node start(String name, Path directory) throws Exception {
    return Synod.node().set("synod.node", name).set("synod.transport", "local")
        .set("synod.members", "n1@starting:1,n2@starting:2,n3@starting:3")
        .set("synod.data", directory.resolve(name).toString())
        .stateMachine(new CountingMachine()).start();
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
