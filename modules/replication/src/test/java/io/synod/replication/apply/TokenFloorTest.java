package io.synod.replication.apply;

import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TokenFloorTest {
  private static final long NOW = 1_800_000_000_000L;

  @Test
  void withoutARestoreTheTokenOfALeaderIsItsInstance() {
    assertThat(TokenFloor.NONE.tokenOf(at(7))).isEqualTo(7);
  }

  @Test
  void anOlderBackupThatIsRestoredLaterGivesHigherTokens() {
    TokenFloor first = TokenFloor.NONE.next(NOW, at(1_000_000_000));
    TokenFloor second = TokenFloor.NONE.next(NOW + 1000, at(5));

    assertThat(second.tokenOf(at(6))).isGreaterThan(first.tokenOf(at(1_000_100_000)));
  }

  @Test
  void aClockThatIsBehindAnEarlierRestoreDoesNotLowerTheFloor() {
    TokenFloor first = TokenFloor.NONE.next(NOW, at(5));

    assertThat(first.next(0, at(9)).value()).isGreaterThan(first.tokenOf(at(1_000_000_000)));
  }
}
