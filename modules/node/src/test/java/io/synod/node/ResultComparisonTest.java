package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.node.Divergence;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.replication.limits.ReplicationSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ResultComparisonTest extends ComparingNodes {
  /** Submits a batch whose second command is the odd one, and returns the position of that. */
  private String oddAtN3(Function<StateMachine.Context, String> oddity) {
    List<String> position = new ArrayList<>();
    machine(N3).oddity = context -> {
      position.add(context.instance() + ":" + context.index());
      return oddity.apply(context);
    };
    List.of("even", "odd", "odd").forEach(
        command -> nodes.get(N1).core.machine().submit(bytes(command), outcome -> {}));
    run(3000);
    return position.get(0);
  }

  static Stream<Function<StateMachine.Context, String>> oddities() {
    return Stream.of(context -> "!", context -> {
      throw new CommandRejectedException("only here");
    }, context -> {
      context.emit(new byte[0]);
      return "";
    });
  }

  @ParameterizedTest
  @MethodSource("oddities")
  void theWarningNamesTheFirstCommandThatDiffers(Function<StateMachine.Context, String> oddity) {
    start();

    String position = oddAtN3(oddity);

    assertThat(warning(N1).orElseThrow()).doesNotContain("n2 differ")
        .contains("the results of n1 and n3 differ, first at command " + position + ".");
    assertThat(warning(N3).orElseThrow()).contains("n3 and n1 differ", "n3 and n2 differ");
    assertThat(status(N3).problem()).isEmpty();
  }

  @Test
  void aDifferenceOfResultsHasTheStatesComparedOnceAndAtOnce() {
    start();

    oddAtN3(context -> machine(N3).damage = "!");

    assertThat(status(N3).divergence()).isEqualTo(Divergence.OWN_STATE);
    assertThat(machine(N2).views).isOne();
  }

  private void loseReports() {
    onTheWay = message -> message instanceof ReplicationMessage.ResultSum
        ? new ReplicationMessage.RequestTime(0) : message;
  }

  @Test
  void lostReportsHideNothing() {
    start();
    loseReports();
    run(30_000); // more instances than one answer has
    final String position = oddAtN3(context -> "!");
    assertThat(warning(N1)).isEmpty();

    onTheWay = message -> message;
    run(3000);

    assertThat(warning(N1).orElseThrow()).contains("first at command " + position);
  }

  @Test
  void aCommandThatIsForgottenIsNarrowedDownToInstances() {
    start();
    nodes.values().forEach(node -> node.snapshots.logSpace(16 << 10, Long.MAX_VALUE));
    loseReports();
    oddAtN3(context -> "!");

    onTheWay = message -> message;
    run(3000);

    assertThat(warning(N1).orElseThrow()).containsPattern("first in the instances \\d+ to \\d+\\.");
  }

  @Test
  void aReplayWithTheRightResultsEndsTheWarning() {
    start();
    oddAtN3(context -> "!");
    assertThat(status(N1).divergence()).isEqualTo(Divergence.RESULTS);

    nodes.get(N3).start();
    run(3000);

    assertThat(List.of(N1, N2, N3)).allMatch(id -> warning(id).isEmpty());
  }

  @Test
  void resultsMayDifferIfTheCheckIsOff() {
    settings = settings.with(ReplicationSettings.VERIFY_RESULTS, false);
    start();

    oddAtN3(context -> "!");

    assertThat(List.of(N1, N2, N3)).allMatch(id -> warning(id).isEmpty());
  }

  @Test
  void anEarlierReleaseGetsNoReport() {
    onTheWay = message -> {
      assertThat(message).isNotInstanceOf(ReplicationMessage.ResultsMessage.class);
      return message instanceof LogFormat format ? new LogFormat(4, format.asks()) : message;
    };
    start();

    oddAtN3(context -> "!");

    assertThat(warning(N1)).isEmpty();
  }
}
