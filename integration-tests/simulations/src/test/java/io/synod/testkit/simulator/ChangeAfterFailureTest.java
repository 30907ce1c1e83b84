package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.model.NodeId;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A change right after a failure becomes active, or it is refused and leaves nothing behind. */
@Tag("simulation")
class ChangeAfterFailureTest {
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");
  private static final NodeId D3 = NodeId.of("d3");
  private static final String NODES = "n1@n1:1,n2@n2:1,n3@n3:1";
  private static final String DISKS = NODES.replace(":1", ":1=proposer")
      + ",d1@disk:///1,d2@disk:///2,d3@disk:///3";

  private static void run(String members, Consumer<MixtureDrill> steps) throws Exception {
    MixtureDrill.run(NodeConfig.resolve(Synod.catalog(), ConfigurationInputs.of(
        Map.of("synod.node", "n1", "synod.data", "data", "synod.members", members))),
        members.equals(DISKS) ? "disk" : "none", 1, steps);
  }

  @Test
  void quorumsThatNeedAnAcceptorThatHasJustFailedAreRefused() throws Exception {
    for (NodeId victim : List.of(N3, D3)) {
      run(victim.equals(N3) ? NODES : DISKS, drill -> {
        drill.stop(List.of(victim));

        assertThat(drill.request(new Change.Quorum("all")::applyTo)).asString()
            .contains("start [" + victim + "]");
        drill.awaitService();
        assertThat(drill.status().tolerance().orElseThrow().tolerates()).isZero();
      });
    }
  }

  @Test
  void theLastProcessRemovesTheDeadOnesOneByOne() throws Exception {
    run(DISKS, drill -> {
      drill.stop(List.of(N2, N3));
      drill.awaitService();

      assertThat(drill.request(new Change.Remove(N3)::applyTo)).isEmpty();
      assertThat(drill.request(new Change.Remove(N2)::applyTo)).isEmpty();
      assertThat(drill.status().configuration().learners()).containsExactly(NodeId.of("n1"));
    });
  }

  @Test
  void anIdleAuxiliaryCountsForAReadQuorumThatNeedsIt() throws Exception {
    run(NODES + ",n4@n4:1=auxiliary", drill -> assertThat(
        drill.change(new Change.Quorum("flexible:write=1")::applyTo)).isEmpty());
  }
}
