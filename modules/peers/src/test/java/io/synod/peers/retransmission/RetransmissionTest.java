package io.synod.peers.retransmission;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Timers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** s-send: a request is repeated with growing delays until it is answered or stopped. */
class RetransmissionTest {
  private final ManualTime time = new ManualTime();
  private final List<Long> resentAt = new ArrayList<>();
  private final Retransmission resend =
      new Retransmission(time, time, 10, 40, () -> resentAt.add(time.now));

  private static final class ManualTime implements Timers, Clock {
    private final List<Due> due = new ArrayList<>();
    private long now = 1000;

    private record Due(long at, Runnable task) {}

    @Override
    public Timer after(long delayNanos, Runnable task) {
      Due entry = new Due(now + delayNanos, task);
      due.add(entry);
      return () -> due.remove(entry);
    }

    @Override
    public long nanos() {
      return now;
    }

    @Override
    public long wallMillis() {
      return 0;
    }

    void until(long then) {
      while (now < then) {
        now++;
        for (Due entry : List.copyOf(due)) {
          if (entry.at() <= now && due.remove(entry)) {
            entry.task().run();
          }
        }
      }
    }
  }

  @Test
  void withoutAnAnswerTheDelayDoublesUpToItsLimit() {
    resend.start();
    time.until(1200);
    assertThat(resentAt).containsExactly(1010L, 1030L, 1070L, 1110L, 1150L, 1190L);
  }

  @Test
  void nothingIsRepeatedWhileItIsUnderWay() {
    List<Long> askedFor = new ArrayList<>();
    resend.unless(askedFor::add).start();
    time.until(1200);
    assertThat(askedFor).containsExactly(1000L);
    assertThat(resentAt).isEmpty();
    assertThat(resend.waiting()).isTrue();
  }

  @Test
  void anAnswerResetsTheDelay() {
    resend.start();
    time.until(1035);
    assertThat(resentAt).containsExactly(1010L, 1030L);
    resend.answered();
    time.until(1085);
    assertThat(resentAt).as("the timer that runs is not moved, but what follows is short again")
        .containsExactly(1010L, 1030L, 1070L);
  }

  @Test
  void messagesAreNotRepeatedWhileAnswersArrive() {
    resend.start();
    for (long at = 1005; at < 1200; at += 5) {
      time.until(at);
      resend.answered();
    }
    assertThat(resentAt).isEmpty();
    time.until(1206);
    assertThat(resentAt).as("ten after the last answer at 1195").containsExactly(1205L);
  }

  @Test
  void aReachablePeerIsAskedAgainSoonerThanASilentOne() {
    resend.start();
    for (long at = 1005; at < 1100; at += 5) {
      time.until(at);
      resend.peerAlive();
    }
    assertThat(resentAt).containsExactly(1010L, 1030L, 1050L, 1070L, 1090L);
  }

  @Test
  void afterStopNoMessageIsSentAndNoTimerRuns() {
    resend.start();
    assertThat(resend.waiting()).isTrue();
    time.until(1015);
    resend.stop();
    assertThat(resend.waiting()).isFalse();
    assertThat(time.due).isEmpty();
    time.until(1200);
    assertThat(resentAt).containsExactly(1010L);
  }

  @Test
  void stopDuringAResendLeavesNoTimer() {
    Retransmission[] self = new Retransmission[1];
    self[0] = new Retransmission(time, time, 10, 40, () -> self[0].stop());
    self[0].start();
    time.until(1100);
    assertThat(self[0].waiting()).isFalse();
    assertThat(time.due).isEmpty();
  }

  @Test
  void aSecondStartHasNoEffect() {
    resend.start();
    time.until(1004);
    resend.start();
    assertThat(time.due).hasSize(1);
    time.until(1010);
    assertThat(resentAt).containsExactly(1010L);
  }

  @Test
  void aNewStartResetsTheDelay() {
    resend.start();
    time.until(1100);
    resend.stop();
    resentAt.clear();
    resend.start();
    time.until(1135);
    assertThat(resentAt).containsExactly(1110L, 1130L);
  }
}
