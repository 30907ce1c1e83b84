package io.synod.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.testkit.fake.LayerHarness;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoiningPaceTest {
  private static final NodeId JOINING = NodeId.of("n4");

  private final LayerHarness harness = new LayerHarness();
  private final JoiningPace pace = new JoiningPace(harness);

  /** The leader could decide 1,000 instances. The node reports ten times a second. */
  @ParameterizedTest
  @CsvSource({"0, 1000, 1000", "1, 50, 80", "10, 490, 520", "30, 1000, 1000"})
  void theLeaderIsHalfAsFastAsAJoiningNodeButNeverStops(int perReport, long least, long most) {
    InstanceId start = InstanceId.of(100_000);
    InstanceId decided = start;
    for (int turn = 0; turn < 1_000; turn++) {
      harness.advance(10);
      if (turn % 10 == 0) {
        pace.onProgress(JOINING, InstanceId.of(turn / 10L * perReport), decided);
      }
      decided = pace.rests(decided) ? decided : decided.next();
    }
    assertThat(decided.minus(start)).isBetween(least, most);
  }
}
