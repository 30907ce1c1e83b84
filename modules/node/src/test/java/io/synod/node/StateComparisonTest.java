package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Snapshots;
import io.synod.api.heap.HeapShortException;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.message.ReplicationMessage.StateHash;
import io.synod.api.model.InstanceId;
import io.synod.api.node.Divergence;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateComparison;
import io.synod.api.replication.StateComparison.Verdict;
import io.synod.replication.limits.ReplicationSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StateComparisonTest extends ComparingNodes {
  @Test
  void equalStatesHaveEqualHashesWhileCommandsArrive() {
    start();

    StateComparison result = compare();

    assertThat(result.verdict()).isEqualTo(Verdict.EQUAL);
    assertThat(result.hashes()).containsOnlyKeys(N1, N2, N3);
    assertThat(compare().hashes().get(N1)).isNotEqualTo(result.hashes().get(N1));
    assertThat(machine(N3).released).isEqualTo(2);
  }

  @Test
  void allReplicasWarnOfADifferenceUntilAllAreEqual() {
    start();
    machine(N3).damage = "!";

    assertThat(compare().differing()).containsExactly(N3);
    assertThat(List.of(N1, N2, N3))
        .allSatisfy(id -> assertThat(warning(id).orElseThrow()).contains("differ", "[n3]"));

    machine(N3).fault = state -> Optional.empty();
    assertThat(compare().verdict()).isEqualTo(Verdict.INCOMPLETE);
    assertThat(warning(N1)).isPresent();

    nodes.get(N3).start();
    assertThat(machine(N3).released).as("the replay computes no hash; one view is a probe").isOne();
    assertThat(warning(N3)).isPresent();
    run(4000);
    assertThat(warning(N1)).isEmpty();
  }

  @Test
  void aReplicaThatIsShortOfHeapSaysThatItSkips() {
    start();
    machine(N3).fault = state -> {
      throw new HeapShortException();
    };

    assertThat(compare().missing().get(N3)).contains("skipped the comparison", "-Xmx");
    assertThat(warning(N1)).isEmpty();
  }

  @Test
  void onlyEqualVersionsAreCompared() {
    start();
    machine(N3).version = "2";
    machine(N3).damage = "a new field";

    assertThat(compare().verdict()).isEqualTo(Verdict.INCOMPLETE);
    assertThat(warning(N1)).isEmpty();

    machine(N2).damage = "!";
    assertThat(compare().differing()).as("no majority").containsExactly(N1, N2);
  }

  @Test
  void aReplicaThatIsDownIsMissing() {
    start();
    stopped.add(N3);

    StateComparison result = compare();

    assertThat(result.verdict()).isEqualTo(Verdict.INCOMPLETE);
    assertThat(result.missing()).containsExactly(Map.entry(N3, "it did not answer"));
  }

  @Test
  void aSlowHashIsAwaitedBeyondTheRequestTimeout() {
    start();
    onTheWay = message -> message instanceof StateHash hash
        ? new StateHash(hash.instance(), StateHash.HashStatus.HASHING, "", "") : message;
    ask(N2);
    assertThat(results).isEmpty();

    onTheWay = message -> message;
    run(500);

    assertThat(results).extracting(StateComparison::verdict).containsExactly(Verdict.EQUAL);
  }

  @Test
  void userCodeThatFailsStopsNoReplica() {
    start();
    machine(N1).fault = state -> {
      throw new StackOverflowError();
    };
    machine(N2).fault = state -> Optional.of(new LogicalState("1", out -> {
      throw new IOException("broken");
    }));
    machine(N3).fault = state -> null;

    StateComparison result = compare();

    assertThat(result.verdict()).isEqualTo(Verdict.INCOMPLETE);
    assertThat(result.describe()).contains("StackOverflowError", "broken", "returned null");
  }

  @Test
  void theLeaderComparesRegularlyIfConfigured() {
    settings = settings.with(ReplicationSettings.VERIFY_EVERY, Duration.ofSeconds(3));
    start();
    machine(N2).damage = "!";

    run(8000);

    assertThat(machine(N3).views).isEqualTo(3);
    assertThat(warning(N3).orElseThrow()).contains("[n2]");
  }

  @Test
  void byDefaultStatesAreComparedOnlyWhileTheyChange() {
    start();
    machine(N2).damage = "!";
    run(11_000);
    assertThat(status(N2).divergence()).isEqualTo(Divergence.OWN_STATE);
    assertThat(status(N3).divergence()).isEqualTo(Divergence.STATES);

    idle = true;
    run(22_000);
    InstanceId decided = status(N1).decided();
    run(22_000);

    assertThat(status(N1).decided()).isEqualTo(decided);
  }

  @Test
  void anExpensiveStateIsComparedLessOften() {
    start();
    nodes.get(N1).snapshots.write(
        status(N1).applied(), out -> out.write(new byte[20 << 20]), Snapshots.Writing.NOBODY);
    nodes.get(N1).snapshots.written();

    run(60_000);

    assertThat(machine(N3).views).as("0.4 s each, until 1 % of two minutes is spent")
        .isEqualTo(3);
  }

  @Test
  void nothingIsComparedIfThatIsTurnedOff() {
    settings = settings.with(ReplicationSettings.VERIFY_EVERY, Duration.ZERO);
    start();

    run(12_000);

    assertThat(machine(N3).views).isZero();
  }

  @Test
  void withoutALogicalStateTheLogGetsNoEntry() {
    start();
    machine(N1).fault = state -> Optional.empty();

    run(12_000);

    assertThat(machine(N3).views).isZero();
  }

  @Test
  void onlyAMajorityOfAllReplicasOutvotesOne() {
    start();
    machine(N2).damage = "!";
    machine(N3).damage = "?";

    compare();

    assertThat(List.of(N1, N2, N3)).allMatch(id -> status(id).divergence() == Divergence.STATES);
  }

  @Test
  void aStateThatIsEqualAgainGetsANewSnapshot() {
    start();
    machine(N3).damage = "!";
    compare();
    assertThat(nodes.get(N3).snapshots.writing()).isFalse();

    machine(N3).damage = "";
    compare();

    assertThat(nodes.get(N3).snapshots.writing()).isTrue();
  }

  @Test
  void aNodeWithoutStateNamesTheReplicas() {
    start();

    assertThat(refusal(OUTSIDER)).contains("n4 keeps no state", "[n1, n2, n3]");
  }

  @Test
  void withoutAQuorumNothingIsCompared() {
    start();
    stopped.addAll(List.of(N1, N3));

    assertThat(refusal(N2)).contains("no quorum");
  }

  @Test
  void anEarlierReleaseGetsNoEntryAndNoMessage() {
    onTheWay = message -> {
      assertThat(message).isNotInstanceOf(ReplicationMessage.RequestStateHash.class);
      return message instanceof LogFormat format ? new LogFormat(2, format.asks()) : message;
    };
    start();

    assertThat(refusal(N2)).contains("needs level 3");
    assertThat(machine(N1).views).isZero();
  }
}
