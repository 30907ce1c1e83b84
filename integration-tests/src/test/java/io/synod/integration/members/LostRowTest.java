package io.synod.integration.members;

import static io.synod.integration.members.NewNodes.change;
import static io.synod.integration.members.NewNodes.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangePlan;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.integration.harness.Waiting;
import io.synod.runtime.node.StopAdvisor;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A grid of two rows has lost n3 and n4, while n1 leads. */
@Tag("slow")
class LostRowTest {
  @TempDir
  private Path directory;
  private NewNodes nodes;
  private Node leader;

  @BeforeEach
  void loseARow() throws Exception {
    nodes = new NewNodes(directory);
    leader = nodes.found(List.of("n1", "n2", "n3", "n4"), name ->
        nodes.builder(name, new Count(0), "synod.quorum", "grid", "synod.quorum.rows", "2"));
    join(leader.membership().transferLeadership(NodeId.of("n1")));
    Count.add(leader, 1);
    nodes.get("n3").kill();
    nodes.get("n4").kill();
    for (String name : List.of("n1", "n2")) {
      Waiting.eventually(() -> assertThat(status(name).warning().orElse(""))
          .contains("the leader n1 must not stop"));
    }
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private NodeStatus status(String name) {
    return join(nodes.get(name).status());
  }

  private Change to(String... names) {
    return new Change.SetWithQuorum(
        Stream.of(names).map(name -> Seat.parse(nodes.seats(name))).toList(), "majority");
  }

  @Test
  void itIsReadyAndNamesTheChangeThatRepairsIt() {
    for (String name : List.of("n1", "n2")) {
      assertThat(status(name).problem()).isEmpty();
      assertThat(status(name).warning().orElseThrow())
          .contains("'synod members " + to("n1", "n2").text() + "'");
      ChangePlan plan = join(nodes.get(name).membership().plan(to("n1", "n2")));
      assertThat(plan.refusals()).isEmpty();
      assertThat(plan.before().smallestLoss()).containsExactly(NodeId.of("n1"));
      assertThat(join(nodes.get(name).membership().status()).tolerance()).contains(plan.before());
    }

    change(nodes.get("n2"), to("n1", "n2"));

    Waiting.eventually(() -> assertThat(status("n1").warning()).isEmpty());
    Count.add(leader, 1);
    assertThat(Count.at(nodes.get("n2"))).isEqualTo(2);
  }

  @Test
  void onlyTheLostMembersMayStop() {
    StopAdvisor advisor = (StopAdvisor) leader;

    assertThat(Stream.of("n1", "n2", "n3").map(NodeId::of).map(advisor::whyNeeded).toList())
        .map(answer -> join(answer).isPresent()).containsExactly(true, true, false);
  }

  @Test
  void itsLeaderRemovesItselfInsteadOfHandingOver() {
    change(nodes.get("n2"), to("n2"));

    Waiting.eventually(() -> assertThat(Count.at(nodes.get("n2"))).isEqualTo(1));
  }
}
