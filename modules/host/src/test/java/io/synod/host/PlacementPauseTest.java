package io.synod.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PlacementPauseTest {
  private static final long SECOND = 1_000_000_000;

  private final PlacementPause pause = new PlacementPause(0);

  @Test
  void aRoundWithoutOrdersIsFollowedByAPause() {
    pause.afterRound(0, 10_000, List.of());
    assertThat(pause.isOver(4 * SECOND, group -> false)).isFalse();
    assertThat(pause.isOver(5 * SECOND, group -> false)).isTrue();
  }

  @Test
  void theEndOfAMoveEndsOnePause() {
    pause.afterRound(0, 10_000, List.of("quick", "slow"));
    pause.afterRound(0, 10_000, List.of());
    assertThat(pause.isOver(SECOND, group -> true)).isFalse();
    assertThat(pause.isOver(SECOND, "slow"::equals)).isTrue();
    pause.afterRound(SECOND, 10_000, List.of());
    assertThat(pause.isOver(2 * SECOND, "slow"::equals)).isFalse();
  }
}
