package io.synod.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LagPatienceTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final LagPatience patience = new LagPatience(0);
  private long now;

  /** Plays a term in which pauses and lags alternate. Returns whether its leader has stayed. */
  private boolean term(int... seconds) {
    long began = now;
    patience.termBegins(now);
    for (int step = 0; step < seconds.length; step++) {
      boolean lags = step % 2 == 1;
      for (int second = 1; second <= seconds[step]; second++) {
        now += SECOND;
        patience.observe(now, lags);
        if (lags && second * SECOND >= patience.nanos()) {
          patience.handedOver(now - began);
          return false;
        }
      }
    }
    return true;
  }

  private int handOversUntilDone(int... seconds) {
    int handOvers = 0;
    while (!term(seconds) && handOvers < 100) {
      handOvers++;
    }
    return handOvers;
  }

  @ParameterizedTest
  @CsvSource({"0, 3, 1", "0, 4, 2", "0, 3600, 11", "300, 4, 2"})
  void theWorkOfANewLeaderEnds(int delay, int work, int handOvers) {
    assertThat(handOversUntilDone(delay, work)).isEqualTo(handOvers);
  }

  @Test
  void workWithLongPausesEnds() {
    assertThat(handOversUntilDone(0, 5, 120, 5, 300, 5)).isLessThan(6);
  }

  @Test
  void aLeaderThatHasSettledGetsTheUsualPatience() {
    handOversUntilDone(0, 20);

    assertThat(term(0, 20, 33, 2)).isFalse();
  }

  @Test
  void rareHangsDoNotAddUp() {
    for (int day = 0; day < 5; day++) {
      assertThat(term(86_400, 2)).isFalse();
    }
    patience.termBegins(now);

    assertThat(patience.nanos()).isEqualTo(4 * SECOND);
  }
}
