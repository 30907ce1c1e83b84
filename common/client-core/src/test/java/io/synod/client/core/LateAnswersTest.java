package io.synod.client.core;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.CallerTime;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Pong;
import io.synod.api.message.ClientMessage.Query;
import io.synod.api.message.ClientMessage.QueryResult;
import io.synod.api.message.ClientMessage.Refusal.Kind;
import io.synod.api.message.ClientMessage.Stalled;
import io.synod.api.message.ClientMessage.Submit;
import io.synod.api.message.ClientMessage.Working;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** When a client waits for a late answer, and when it asks another node. */
class LateAnswersTest {
  private static final String LARGE = "x".repeat(1_000_000);
  private static final ClientMessage WORKING = new Working(false);
  private static final ClientMessage STALLED = new Stalled("no leader is known");
  private static final Duration MOMENT = ofMillis(10);

  private final ClientHarness harness = new ClientHarness();
  private final List<CompletableFuture<Outcome>> stages = new ArrayList<>();

  /** The first is that of a node of a8a64b76. */
  static Stream<ClientMessage> answersToPings() {
    return Stream.of(new Pong(), WORKING, STALLED);
  }

  @ParameterizedTest
  @MethodSource("answersToPings")
  void aCommandOnALivingConnectionIsNotRepeated(ClientMessage answer) {
    ClientHarness.Link link = harness.withSession(stages, LARGE);
    link.answersPings(answer, MOMENT);
    link.lives(ofSeconds(8));
    link.answersPings(answer, ofMillis(300));
    link.applied(1, "A");
    assertThat(link.all(Submit.class)).hasSize(1);
    assertThat(stages.get(0)).isCompletedWithValueMatching(Outcome.Applied.class::isInstance);
  }

  private static List<CallerTime> told(ClientHarness.Link link) {
    return link.all(ClientMessage.Ping.class).stream()
        .flatMap(ping -> CallerTime.of(ping).stream()).toList();
  }

  @Test
  void theClientStaysWhereItsCommandOnlyWaitsAndFreshCommandsShareOneLimit() {
    ClientHarness.Link link = harness.withSession(stages, "a");
    link.answersPings(new Working(true), ofSeconds(8));
    harness.submit("b");
    harness.turn();

    assertThat(link.closed).isFalse();
    assertThat(link.submitted()).containsExactly("1:a", "2:b");
    assertThat(told(link)).containsExactly(new CallerTime.Limit(10_000, 0));
  }

  @Test
  void theNextNodeLearnsHowMuchTimeEachCommandHasUsed() {
    ClientHarness.Link first = harness.withSession(stages, "a");
    first.answersPings(new Working(true), ofMillis(2_500));
    harness.submit("b");
    first.answersPings(new Working(true), ofMillis(2_500));
    first.lose();
    harness.pass(ofMillis(50));

    ClientHarness.Link second = harness.accept();

    assertThat(second.all(Submit.class)).hasSize(2);
    assertThat(told(second)).containsExactly(
        new CallerTime.Limit(10_000, 5_000), new CallerTime.Limit(10_000, 2_500));
  }

  @Test
  void aClosingClientSaysOnceHowLongItStillWaits() {
    ClientHarness.Link link = harness.withSession(stages, "a");

    harness.core.closing(harness.now + ofSeconds(3).toNanos());
    harness.turn();
    link.answersPings(new Working(true), ofSeconds(1));

    assertThat(told(link))
        .containsExactly(new CallerTime.Limit(10_000, 0), new CallerTime.Closing(3_000));
  }

  @Test
  void aCommandThatNeedsLongerThanItsTimeoutDoesNotBlockLaterOnes() {
    ClientHarness.Link link = harness.withSession(stages, LARGE);
    link.answersPings(WORKING, MOMENT);
    link.lives(ofSeconds(100));
    assertThat(stages.get(0).getNow(null)).isInstanceOf(Outcome.Indeterminate.class);
    CompletableFuture<Outcome> later = harness.submit("b");
    link.applied(1, "A");
    link.applied(2, "B");
    assertThat(later).isCompletedWithValueMatching(Outcome.Applied.class::isInstance);
  }

  @ParameterizedTest
  @MethodSource("answersToPings")
  void aNodeThatHasASmallCommandAndDoesNotAnswerItIsLeft(ClientMessage answer) {
    ClientHarness.Link link = harness.withSession(stages, "a");
    link.answersPings(answer, ofMillis(900));
    assertThat(link.closed).isFalse();
    link.answersPings(answer, ofMillis(500));
    assertThat(link.closed).isTrue();
  }

  @Test
  void aLargeCommandGetsTimeForTheLinksBetweenNodesUnlessTheNodeHasAProblem() {
    ClientHarness.Link link = harness.withSession(stages, LARGE);
    link.answersPings(WORKING, ofSeconds(8));
    assertThat(link.closed).isFalse();
    link.answersPings(STALLED, ofMillis(300));
    assertThat(link.closed).isTrue();
  }

  @Test
  void aRunningQueryIsAwaitedButNotForEver() {
    ClientHarness.Link link = harness.accept();
    harness.read("q");
    link.answersPings(new Working(true), ofSeconds(9));
    assertThat(link.closed).isFalse();
    assertThat(link.all(Query.class)).hasSize(1);
    link.answersPings(new Working(true), ofSeconds(3));
    assertThat(link.closed).isTrue();
  }

  @Test
  void anOldNodeWhoseLoopHangsIsLeftAfterTheRequestTimeout() {
    ClientHarness.Link link = harness.withSession(stages, "a");
    link.answersPings(new Pong(), MOMENT);
    link.lives(ofSeconds(9));
    assertThat(link.closed).isFalse();
    link.lives(ofSeconds(2));
    assertThat(link.closed).isTrue();
  }

  @Test
  void eachNodeGetsMoreTimeThanTheLastUntilOneAnswers() {
    harness.withSession(stages, "a");
    harness.pass(ofMillis(1_100));
    ClientHarness.Link second = harness.accept();
    harness.pass(ofMillis(1_900));
    assertThat(second.closed).isFalse();
    second.applied(1, "A");
    harness.submit("b");
    harness.turn();
    harness.pass(ofMillis(1_100));
    assertThat(second.closed).isTrue();
  }

  @Test
  void afterAnOverloadNothingIsRepeatedWhileCommandsAreOnTheirWay() {
    ClientHarness.Link link = harness.withSession(stages, LARGE, LARGE);
    link.answersPings(WORKING, MOMENT);
    link.refuse(Kind.OVERLOADED, ClientHarness.SESSION, 1);
    link.lives(ofSeconds(4));
    link.refuse(Kind.UNAVAILABLE, ClientHarness.SESSION, 2);
    assertThat(link.all(Submit.class)).hasSize(2);
    link.answersPings(WORKING, MOMENT);
    assertThat(link.all(Submit.class)).hasSize(4);
  }

  @Test
  void aNodeWithALastingProblemIsKeptWhileItAppliesCommands() {
    ClientHarness.Link link = harness.withSession(stages, "a");
    for (int sequence = 1; sequence <= 12; sequence++) {
      link.applied(sequence, "");
      link.answersPings(STALLED, ofSeconds(1));
      harness.submit("b");
      harness.turn();
    }
    assertThat(link.closed).isFalse();
  }

  @Test
  void aTimeoutSaysWhatTookSoLong() {
    ClientHarness.Link link = harness.accept();
    CompletableFuture<?> running = harness.read("q");
    link.answersPings(new Working(true), ofMillis(10_010));
    assertThat(running.getNow(null)).asString().contains("query", "synod.client.request-timeout");

    CompletableFuture<?> arriving = harness.read("q");
    while (!arriving.isDone()) {
      harness.core.part(link.attempt, harness.now);
      harness.pass(ofMillis(100));
    }
    assertThat(arriving.join()).asString().contains("large answer", "synod.client.request-timeout");
  }

  @Test
  void aNodeWithALastingProblemIsLeftAlthoughItAnswersReads() {
    ClientHarness.Link link = harness.accept();
    for (int request = 1; request <= 12 && !link.closed; request++) {
      harness.read("q");
      harness.turn();
      link.say(new QueryResult(request, InstanceId.FIRST, new byte[0]));
      link.answersPings(STALLED, ofSeconds(1));
      assertThat(link.closed && request < 10).isFalse();
    }
    assertThat(link.closed).isTrue();
  }
}
