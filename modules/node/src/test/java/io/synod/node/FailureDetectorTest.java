package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ElectionMessage.Recovered;
import io.synod.api.message.LinkMessage.Receiving;
import io.synod.api.model.Era;
import io.synod.api.plugin.Settings;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.liveness.FailureDetector.Failure;
import io.synod.peers.liveness.PeerRecords;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rule for suspending n2. The broadcast keeps its own reports, as a plugin does. */
class FailureDetectorTest {
  private static final long TIMEOUT = Duration.ofSeconds(1).toNanos();

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final FailureDetector detector =
      FailureDetector.of(harness.context(Settings.DEFAULTS), broadcast);
  private final PeerRecords records = detector.records();

  private void talks(int millis) {
    for (int i = 0; i < millis; i += 50) {
      harness.advance(50);
      records.heard(N2, new Receiving());
      records.suspected(List.of(N2), Set.of(), id -> false);
    }
  }

  private Optional<Failure> afterRollCalls(int calls, boolean mute) {
    for (int i = 0; i < calls; i++) {
      harness.advance(100);
      records.beginRollCall(List.of(N2));
      records.called(N2, !detector.answersRollCall(N2), mute, false);
    }
    return detector.failure(N2, TIMEOUT, false);
  }

  private boolean failsIfSuspectedFor(int millis, boolean heardByFollower) {
    records.suspected(List.of(N2), Set.of(N2), id -> heardByFollower);
    harness.advance(millis);
    records.suspected(List.of(N2), Set.of(N2), id -> heardByFollower);
    return detector.failure(N2, TIMEOUT, true).isPresent();
  }

  private boolean takesShortcut() {
    return failsIfSuspectedFor(100, false);
  }

  @Test
  void aMemberWithoutReportsFailsAfterOneTimeOut() {
    broadcast.heard(N2, 0, STORE, Era.ZERO);
    afterRollCalls(1, false);
    broadcast.silent(N2);
    assertThat(afterRollCalls(9, false)).isEmpty();
    assertThat(afterRollCalls(1, false)).contains(Failure.SILENT);
  }

  @Test
  void callsToAnotherAddressAreNotHeldAgainstAMember() {
    broadcast.heard(N2, 0, STORE, Era.ZERO);
    assertThat(afterRollCalls(50, true)).contains(Failure.DOES_NOT_VOTE);
    records.failedToVote(N2);
    records.readdressed(N2);
    assertThat(afterRollCalls(1, true)).isEmpty();
    assertThat(detector.isBack(N2, TIMEOUT)).isTrue();
  }

  @Test
  void allPartsOfANodeGetTheSameDetector() {
    assertThat(FailureDetector.of(harness.context(Settings.DEFAULTS), broadcast))
        .isSameAs(detector);
  }

  @Test
  void aMemberFlapsOnlyIfItsSuspensionsFollowEachOtherClosely() {
    records.suspended(N2);
    harness.advance(60_000);
    records.suspended(N2);
    records.suspended(N2);
    assertThat(detector.flaps(N2)).isFalse();
    records.suspended(N2);
    assertThat(detector.flaps(N2)).isTrue();
  }

  @Test
  void aMemberThatWasNeverHeardGetsTheWholeTimeOutToo() {
    assertThat(afterRollCalls(9, false)).isEmpty();
    assertThat(afterRollCalls(1, false)).contains(Failure.SILENT);
  }

  @Test
  void aMemberThatDoesNotVoteFailsAfterFiveTimeOutsAndWaitsThirty() {
    broadcast.heard(N2, 0, STORE, Era.ZERO);
    afterRollCalls(1, false);
    assertThat(afterRollCalls(49, true)).isEmpty();
    assertThat(afterRollCalls(1, true)).contains(Failure.DOES_NOT_VOTE);
    records.failedToVote(N2);
    afterRollCalls(299, false);
    assertThat(detector.isBack(N2, TIMEOUT)).isFalse();
    afterRollCalls(1, false);
    assertThat(detector.isBack(N2, TIMEOUT)).isTrue();
  }

  @Test
  void aPauseOfThisNodeMakesNobodyFail() {
    talks(3_000);
    afterRollCalls(1, false);
    assertThat(failsIfSuspectedFor(60_000, false)).isFalse();
    assertThat(afterRollCalls(1, false)).isEmpty();
  }

  @Test
  void aPauseDoesNotUndoWhatAHostHasFound() {
    talks(3_000);
    records.vouchedBy(peer -> false);
    assertThat(failsIfSuspectedFor(300, false)).as("if only the election misses it").isFalse();
    records.refused(N2);
    assertThat(failsIfSuspectedFor(300, false)).isTrue();
  }

  @Test
  void theShortcutNeedsALastingSuspicionThatNoFollowerContradicts() {
    talks(3_000);
    assertThat(failsIfSuspectedFor(99, false)).isFalse();
    assertThat(failsIfSuspectedFor(1, true)).isFalse();
    assertThat(failsIfSuspectedFor(0, false)).isTrue();
    assertThat(detector.failure(N2, TIMEOUT, false)).as("if no write waits").isEmpty();
  }

  @Test
  void aMemberIsSteadyFiveMinutesAfterADropout() {
    talks(3_000);
    harness.advance(200);
    talks(299_000);
    assertThat(takesShortcut()).isFalse();
    talks(1_000);
    assertThat(takesShortcut()).isTrue();
  }

  @Test
  void aMemberIsSteadyAfterItsStartWhateverPausesThatHad() {
    talks(100);
    harness.advance(800);
    talks(100);
    assertThat(takesShortcut()).isFalse();
    talks(1_000);
    assertThat(takesShortcut()).isTrue();
  }

  @Test
  void aRefusalThatWasFalseIsBelievedAgainAfterARestart() {
    talks(3_000);
    records.refused(N2);
    talks(100);
    records.refused(N2);
    assertThat(takesShortcut()).isFalse();
    records.heard(N2, new Recovered(Map.of()));
    records.refused(N2);
    assertThat(takesShortcut()).isTrue();
  }

  @Test
  void aHostVouchesForAProcessButMakesUpNoReport() {
    records.vouchedBy(N2::equals);
    assertThat(detector.hears(N2)).isTrue();
    assertThat(detector.isAlive(N2)).isFalse();
  }
}
