package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Node;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.fake.LayerHarness;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CarriedDecisionsTest extends ComparingNodes {
  @ParameterizedTest
  @CsvSource({"100, 0", "3, 3"})
  void aFollowerVotesBeforeItAppliesOnlyIfThereAreManyCommands(int commands, int appliedFirst) {
    start();
    idle = true;
    run(500);
    Node follower = nodes.get(N2);
    long before = follower.machine.applied();
    assertThat(status(N1).leading()).isTrue();

    submit(commands);
    nodes.get(N1).turn();
    nodes.get(LayerHarness.N3).turn();
    follower.turn();
    submit(1);
    nodes.get(N1).turn();
    follower.core.endOfTurn();

    assertThat(follower.harness.takePersisted()).anyMatch(DurableRecord.Voted.class::isInstance);
    assertThat(follower.machine.applied() - before).isEqualTo(appliedFirst);
    follower.harness.advance(1);
    follower.core.endOfTurn();
    assertThat(follower.machine.applied() - before).isEqualTo(commands);
  }

  private void submit(int commands) {
    for (int i = 0; i < commands; i++) {
      nodes.get(N1).core.machine().submit(bytes("command"), outcome -> {});
    }
  }
}
