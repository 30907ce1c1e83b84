package io.synod.client.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ClientMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A stale read of the entry after the last known one may wait for as long as nobody writes. */
class WatchReadsTest {
  private final ClientHarness harness = new ClientHarness();
  private final ClientHarness.Link link = harness.accept();

  private CompletableFuture<ReadOutcome> afterSevenWaitFor(long instance) {
    CompletableFuture<ReadOutcome> first = harness.read("q");
    harness.turn();
    link.say(new ClientMessage.QueryResult(1, InstanceId.of(7), new byte[0]));
    assertThat(first).isDone();
    CompletableFuture<ReadOutcome> next =
        harness.read(ReadMode.STALE, InstanceId.of(instance), "q");
    link.answersPings(new ClientMessage.Working(false), Duration.ofSeconds(5));
    return next;
  }

  @Test
  void anIdleNodeIsNotLeftAlsoWhenItGivesUp() {
    CompletableFuture<ReadOutcome> watch = afterSevenWaitFor(8);
    link.refuse(ClientMessage.Refusal.Kind.UNAVAILABLE, 0, 2);

    assertThat(watch.getNow(null)).isInstanceOf(ReadOutcome.Unavailable.class);
    assertThat(link.closed).isFalse();
  }

  @Test
  void aNodeThatLacksAKnownEntryIsLeft() {
    assertThat(afterSevenWaitFor(7)).isNotDone();
    assertThat(link.closed).isTrue();
  }

  @Test
  void closingDoesNotWaitForAWatch() {
    assertThat(afterSevenWaitFor(8)).isNotDone();
    harness.core.closing(harness.now);

    assertThat(harness.core.isIdle()).isTrue();
  }
}
