package io.synod.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.consensus.RoundBasedConsensus.Status;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.LayerHarness;
import org.junit.jupiter.api.Test;

/** An elected node retries phase 1 with growing delays. */
class PrepareRetryTest {
  private final LayerHarness harness = new LayerHarness();
  private final FakeConsensus consensus = new FakeConsensus();
  private long decided = 3;
  private final PrepareRetry prepareRetry = new PrepareRetry(
      harness.context(Settings.DEFAULTS), consensus, () -> InstanceId.of(decided));

  private void refuse(boolean wasReady) {
    consensus.resign();
    prepareRetry.refused(wasReady);
  }

  private int millisOfPause(boolean wasReady) {
    int attempts = consensus.led().size();
    refuse(wasReady);
    int millis = 0;
    for (; consensus.led().size() == attempts && millis < 10_000; millis++) {
      harness.advance(1);
    }
    return millis;
  }

  private int pauseAfter(int millisOfPhase1, int millisAsLeader) {
    harness.advance(millisOfPhase1);
    prepareRetry.ready();
    harness.advance(millisAsLeader);
    return millisOfPause(true);
  }

  @Test
  void anElectedNodeLeadsFromTheFirstUndecidedInstance() {
    prepareRetry.elected(true);
    prepareRetry.elected(true);
    assertThat(consensus.led()).containsExactly(InstanceId.of(4));
  }

  @Test
  void aNodeThatIsNoLongerElectedResigns() {
    prepareRetry.elected(true);
    refuse(true);
    prepareRetry.elected(false);
    harness.advance(1000);
    assertThat(consensus.led()).hasSize(1);
    assertThat(harness.timers()).isZero();
    prepareRetry.elected(true);
    prepareRetry.elected(false);
    assertThat(consensus.status()).isEqualTo(Status.IDLE);
  }

  @Test
  void theFirstRetryIsImmediateAndLaterOnesAreDelayed() {
    prepareRetry.elected(true);
    refuse(false);
    harness.advance(1);
    assertThat(consensus.led()).hasSize(2);
    refuse(false);
    harness.advance(19);
    assertThat(consensus.led()).as("at least 20 ms").hasSize(2);
    decided = 8;
    harness.advance(21);
    assertThat(consensus.led()).as("at most 40 ms").hasSize(3);
    assertThat(consensus.led().get(2)).isEqualTo(InstanceId.of(9));
  }

  @Test
  void aDeposedLeaderWaitsBeforeTheFirstRetry() {
    prepareRetry.elected(true);
    prepareRetry.ready();
    refuse(true);
    harness.advance(9);
    assertThat(consensus.led()).hasSize(1);
    harness.advance(11);
    assertThat(consensus.led()).hasSize(2);
  }

  @Test
  void delaysGrowUpToALimitAndAreResetByALeadershipThatLasts() {
    prepareRetry.elected(true);
    for (int i = 0; i < 10; i++) {
      assertThat(millisOfPause(false)).isLessThanOrEqualTo(320);
    }
    assertThat(millisOfPause(false)).isBetween(160, 320);
    assertThat(pauseAfter(0, 100)).as("in a duel").isBetween(160, 320);
    assertThat(pauseAfter(0, 1_000)).isLessThanOrEqualTo(20);
  }

  @Test
  void delaysGrowUntilARivalCanFinishWithSlowAcceptors() {
    prepareRetry.elected(true);
    for (int i = 0; i < 10; i++) {
      pauseAfter(500, 1_000);
    }
    assertThat(pauseAfter(500, 1_000)).isBetween(2_000, 4_000);
    assertThat(pauseAfter(5, 100)).as("they are quick again").isBetween(160, 320);
  }

  @Test
  void aLongWaitForAQuorumCausesNoLongDelay() {
    prepareRetry.elected(true);
    for (int i = 0; i < 20; i++) {
      millisOfPause(false);
    }
    assertThat(pauseAfter(60_000, 100)).isLessThanOrEqualTo(640);
  }

  @Test
  void aNewElectionResetsTheDelay() {
    prepareRetry.elected(true);
    refuse(false);
    prepareRetry.elected(false);
    prepareRetry.elected(true);
    refuse(false);
    harness.advance(1);
    assertThat(consensus.led()).hasSize(3);
  }

  @Test
  void aRefusalWithoutAnElectionCausesNoRetry() {
    prepareRetry.refused(true);
    assertThat(harness.timers()).isZero();
  }

  @Test
  void twoRefusalsCauseOneRetry() {
    prepareRetry.elected(true);
    refuse(true);
    refuse(true);
    assertThat(harness.timers()).isEqualTo(1);
  }
}
