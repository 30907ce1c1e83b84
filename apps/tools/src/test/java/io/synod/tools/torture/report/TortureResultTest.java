package io.synod.tools.torture.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.tools.torture.workload.CheckResult;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which runs pass with and without {@code --allow-slow}. */
class TortureResultTest {
  private final Timeline timeline = new Timeline(line -> { });

  private TortureResult result(long acknowledged) {
    return new TortureResult("test", "kill", timeline,
        Optional.of(new CheckResult(acknowledged, 0, 0, Optional.of(true), List.of())));
  }

  @Test
  void aSlowRecoveryIsReportedAndCanBeAllowed() {
    timeline.slow("late");

    assertThat(timeline.findings()).containsExactly("late");
    assertThat(result(1).good()).isFalse();
    assertThat(result(1).goodButForSpeed()).isTrue();
  }

  @Test
  void aSlowRecoveryHidesNoOtherFinding() {
    timeline.finding("lost");
    timeline.slow("late");

    assertThat(result(1).goodButForSpeed()).isFalse();
  }

  @Test
  void aRunThatCheckedNothingDoesNotPass() {
    assertThat(result(0).goodButForSpeed()).isFalse();
    assertThat(new TortureResult("test", "kill", timeline, Optional.empty()).goodButForSpeed())
        .isFalse();
  }
}
