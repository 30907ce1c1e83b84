package io.synod.tools.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class PlateauTest {
  private static final int NEVER = 120;

  private static int seconds(IntToDoubleFunction speed, IntToDoubleFunction compiling) {
    Plateau plateau = Plateau.ofNewJvm();
    int second = 0;
    for (; second < NEVER && !plateau.isReached(); second++) {
      plateau.add(speed.applyAsDouble(second), compiling.applyAsDouble(second));
    }
    return second;
  }

  /** As jgroups-raft on two processors, where the noise exceeds what several seconds add. */
  @Test
  void aSlowAndNoisyClimbIsLevelOnlyAfterItsEnd() {
    for (int seed = 0; seed < 200; seed++) {
      SplittableRandom noise = new SplittableRandom(seed);
      IntToDoubleFunction climb =
          second -> (38_000 + 2_700 * Math.min(second, 42)) * noise.nextDouble(0.85, 1.15);
      assertThat(seconds(climb, second -> 0)).as("seed %d", seed).isBetween(42, 80);
    }
  }

  @Test
  void aConstantSpeedIsNotLevelWhileTheJvmCompiles() {
    assertThat(seconds(second -> 1_000, second -> 0)).isEqualTo(20);
    assertThat(seconds(second -> 1_000, second -> second < 50 ? 0.8 : 0)).isBetween(51, 60);
  }

  @Test
  void aSystemThatSlowsDownOrStandsStillIsNotLevel() {
    assertThat(seconds(second -> Math.pow(0.98, second), second -> 0)).isEqualTo(NEVER);
    assertThat(seconds(second -> 0, second -> 0)).isEqualTo(NEVER);
  }
}
