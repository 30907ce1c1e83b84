package io.synod.integration.members;

import static io.synod.integration.members.NewNodes.join;
import static io.synod.integration.members.NewNodes.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ShiftedRowsTest {
  @TempDir
  private Path directory;

  @Test
  void thePlanAndTheResultSayThatOtherMembersChangeTheirRow() throws Exception {
    try (NewNodes nodes = new NewNodes(directory)) {
      Node first = nodes.found(List.of("n1", "n2", "n3", "n4"), name ->
          nodes.builder(name, new Count(0), "synod.quorum", "grid", "synod.quorum.rows", "2"));
      nodes.startEmpty("n5", new Count(0));
      Change change = new Change.Replace(NodeId.of("n2"), Seat.parse(nodes.seats("n5")));

      List<String> planned = join(first.membership().plan(change)).warnings();

      assertThat(((ChangeOutcome.Active) request(first, change)).warnings()).isSubsetOf(planned)
          .singleElement().asString().contains("[n1, n3] become a write quorum");
    }
  }
}
