package io.synod.testkit.oracle.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.StoreCheckMessage.Mark;
import io.synod.api.message.StoreCheckMessage.StartRecorded;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.StoreMark;
import io.synod.api.model.StoreStart;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Recorded;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** n1 has voted up to instance 2 in the ballot LOW; a copy that no peer detects has only 1. */
class OldCopyRejectedTest {
  private static final NodeRun COPY = Recorded.restarted(Recorded.L1);

  private final Recorded findings = new Recorded();
  private boolean lost;
  private final OldCopyRejected oracle = new OldCopyRejected(findings, () -> lost = true);

  private void putBack(int votes) {
    oracle.started(Recorded.L1);
    oracle.forced(Recorded.L1, voted(2));
    oracle.putBack(Recorded.N1);
    oracle.started(COPY);
    oracle.recovered(COPY, voted(votes));
  }

  private static DurableRecord voted(int upTo) {
    return new DurableRecord.Voted(
        Recorded.LOW, Recorded.at(1), Collections.nCopies(upTo, Recorded.value(1)));
  }

  @ParameterizedTest
  @CsvSource({"1, 2, true", "1, 3, false", "2, 1, false"})
  void dataIsLostOnlyIfTheCopyIsAskedForAVoteThatItLacks(int votes, long from, boolean loses) {
    putBack(votes);
    oracle.queued(
        Recorded.L2, Recorded.N1, new Prepare(Recorded.HIGH, Era.ZERO, Recorded.at(from)));
    oracle.queued(COPY, Recorded.N2, new Promise(Recorded.HIGH, COPY.incarnation(), true,
        Recorded.at(1), Recorded.at(1), Era.ZERO, Era.ZERO, Map.of(), List.of()));
    assertThat(lost).isEqualTo(loses);
    findings.green();
  }

  @Test
  void aCrashDuringTheReplayDoesNotHideWhatACopyLacks() {
    oracle.started(Recorded.L1);
    oracle.forced(Recorded.L1, voted(2));
    oracle.started(COPY);
    oracle.putBack(Recorded.N1);
    oracle.started(Recorded.restarted(COPY));
    oracle.queued(Recorded.restarted(COPY), Recorded.N1,
        new Accepted(new Ballot(0, Recorded.N3, 0), COPY.incarnation(), Recorded.at(3)));
    assertThat(lost).isTrue();
  }

  @Test
  void aStoreThatIsMadeAgainIsNoOldCopyAndMayLoseNoData() {
    putBack(1);
    NodeRun made = new NodeRun(Recorded.N1, new Incarnation(999), 3, true);
    oracle.started(made);
    oracle.queued(made, Recorded.N1,
        new Accepted(new Ballot(0, Recorded.N3, 0), made.incarnation(), Recorded.at(3)));
    assertThat(lost).isFalse();
  }

  @Test
  void aLateAnswerToADeletedStoreDoesNotCountForTheNextOne() {
    oracle.started(Recorded.L1);
    oracle.sent(Recorded.L2, Recorded.N1, new StartRecorded(new Incarnation(999), StoreStart.NONE));
    assertThat(oracle.isKnownTo(Recorded.N1, Recorded.N2)).isFalse();
    oracle.sent(
        Recorded.L2, Recorded.N1, new StartRecorded(Recorded.L1.incarnation(), StoreStart.NONE));
    assertThat(oracle.isKnownTo(Recorded.N1, Recorded.N2)).isTrue();
  }

  @Test
  void dataIsLostIfTheCopyVotesBelowAPromiseThatItLacks() {
    putBack(1);
    oracle.queued(
        COPY, Recorded.N1, new Accepted(Recorded.LOW, COPY.incarnation(), Recorded.at(3)));
    assertThat(lost).isFalse();
    oracle.queued(COPY, Recorded.N1,
        new Accepted(new Ballot(0, Recorded.N3, 0), COPY.incarnation(), Recorded.at(3)));
    assertThat(lost).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCopyMayVoteOnlyIfItHasTheRecordedStartEvenIfThatWasNotForcedYet(boolean hasIt) {
    StoreStart start = new StoreStart(2, 7);
    oracle.started(Recorded.L1);
    oracle.sent(Recorded.L2, Recorded.N1, new StartRecorded(Recorded.L1.incarnation(), start));
    oracle.putBack(Recorded.N1);
    oracle.started(COPY);
    oracle.recovered(
        COPY, new DurableRecord.RecentStarts(List.of(hasIt ? start : new StoreStart(1, 5))));
    oracle.received(COPY, Recorded.N2, new Mark(1, StoreMark.NONE));
    oracle.queued(
        COPY, Recorded.N2, new Accepted(Recorded.LOW, COPY.incarnation(), Recorded.at(1)));
    if (hasIt) {
      findings.green();
    } else {
      findings.red(OldCopyRejected.class, "lacks that start");
    }
  }
}
