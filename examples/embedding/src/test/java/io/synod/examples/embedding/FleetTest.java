package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.membership.Seat;
import io.synod.api.node.Node;
import io.synod.junit.SynodCluster;
import io.synod.typed.StateClient;
import io.synod.typed.TypedStateMachine;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class FleetTest {
  @RegisterExtension
  static final SynodCluster CLUSTER =
      SynodCluster.of(() -> new TypedStateMachine<>(Fleet.TYPES, new Fleet(List.of())));

  @Test
  void aCommandSetsTheGoalUnlessItIsRejected() throws Exception {
    Node node = CLUSTER.node(CLUSTER.leader());
    StateClient<Fleet> fleet = StateClient.of(Fleet.TYPES, node);
    List<String> machines = node.membership().status().toCompletableFuture().get()
        .configuration().members().stream().map(member -> Seat.of(member).toString()).toList();

    fleet.submit(new Fleet.Deploy(machines));
    assertThatThrownBy(() -> fleet.submit(new Fleet.Deploy(machines.subList(0, 2))))
        .hasMessageContaining("only 2 candidates");

    assertThat(node.membership().goal().toCompletableFuture().get().goal().candidates())
        .map(Seat::toString).isEqualTo(machines);
  }
}
