package io.synod.client.core;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.log.StateStream;
import io.synod.api.message.ClientMessage.Pong;
import io.synod.api.message.ClientMessage.Query;
import io.synod.api.message.ClientMessage.QueryResult;
import io.synod.api.message.ClientMessage.ReadLog;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadOutcome;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Reads of the log at nodes of earlier releases. a8a64b76 answers each ping with a pong. */
class LogReadsTest {
  private final ClientHarness harness = new ClientHarness();

  private CompletableFuture<LogOutcome> readLog() {
    var pending = new PendingLogRead(Position.START, 1, harness.now + ofSeconds(10).toNanos());
    harness.limit.tryReserve(0);
    harness.core.read(pending);
    return pending.stage().toCompletableFuture();
  }

  @Test
  void anEarlierReleaseIsNotAskedAndIsNamed() {
    CompletableFuture<LogOutcome> outcome = readLog();
    while (!outcome.isDone()) {
      if (harness.asked.size() > harness.links.size()) {
        harness.accept().say(new Pong());
      }
      harness.pass(ofMillis(50));
    }
    assertThat(harness.links).hasSizeGreaterThan(2)
        .allMatch(link -> link.all(ReadLog.class).isEmpty());
    assertThat(outcome.getNow(null)).isInstanceOfSatisfying(LogOutcome.Unavailable.class,
        none -> assertThat(none.detail()).contains("earlier release"));
  }

  @Test
  void aReleaseThatCannotSendItsStateIsNamed() {
    var pending = new PendingLogRead(StateStream.BEGIN, 1, 0);
    assertThat(pending.failed("the position is of cluster '(state 1)', but this is 'a'").toString())
        .contains("upgrade Synod");
    assertThat(pending.failed("the position is of cluster 'b', but this is 'a'").toString())
        .doesNotContain("upgrade Synod");
  }

  @Test
  void aLaterQueryIsAnsweredBeforeTheClientLeavesAnEarlierRelease() {
    readLog();
    CompletableFuture<ReadOutcome> query = harness.read("q");
    ClientHarness.Link link = harness.accept();
    link.say(new Pong());
    link.say(new QueryResult(link.only(Query.class).request(), InstanceId.FIRST, new byte[0]));
    assertThat(query.getNow(null)).isInstanceOf(ReadOutcome.Answer.class);
  }
}
