package io.synod.client.core;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ClientMessage.Members;
import io.synod.api.message.ClientMessage.Pong;
import io.synod.api.message.ClientMessage.Query;
import io.synod.api.message.ClientMessage.QueryResult;
import io.synod.api.message.ClientMessage.Refusal.Kind;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Which nodes a client tries, and what it says about those that do not serve it. */
class ChoiceOfNodeTest {
  private static final String[] GIVEN = {"a:1", "b:2", "c:3"};

  private ClientHarness harness = new ClientHarness();
  private final List<CompletableFuture<Outcome>> stages = new ArrayList<>();

  @Test
  void newMembersAreTriedBeforeFormerOnes() {
    ClientHarness.Link link = harness.accept();
    link.say(members(0, GIVEN));
    link.say(members(1, "d:4", "e:5"));
    link.lose();
    List<String> tried = refuseAll(10);
    assertThat(tried.subList(0, 2)).containsExactlyInAnyOrder("d:4", "e:5");
    assertThat(tried).as("given addresses stay").contains(GIVEN);
  }

  @Test
  void learnedAddressesOfFormerMembersAreForgotten() {
    ClientHarness.Link link = harness.accept();
    link.say(members(1, "d:4"));
    link.say(members(2, "e:5"));
    link.lose();
    assertThat(refuseAll(8)).contains("e:5").contains(GIVEN).doesNotContain("d:4");
  }

  @Test
  void aNodeThatIsBehindDoesNotReplaceNewerMembers() {
    ClientHarness.Link link = harness.accept();
    link.say(members(5, "e:5"));
    link.say(members(1, "d:4"));
    link.lose();
    assertThat(refuseAll(5)).contains("d:4", "e:5");
  }

  @Test
  void learningCanBeSwitchedOff() {
    harness = new ClientHarness(Settings.DEFAULTS.with(CoreSettings.LEARN_MEMBERS, false));
    ClientHarness.Link link = harness.accept();
    link.say(members(1, "d:4"));
    link.lose();
    assertThat(refuseAll(8)).containsOnly(GIVEN);
  }

  @Test
  void malformedMembersAreIgnored() {
    ClientHarness.Link link = harness.accept();
    link.say(members(1, "d:4", "no port"));
    assertThat(link.closed).isFalse();
    link.lose();
    assertThat(refuseAll(8)).containsOnly(GIVEN);
  }

  @Test
  void aNodeThatGoesOnRefusingCommandsIsLeftAlthoughItAnswersReads() {
    ClientHarness.Link link = harness.withSession(stages, "a");
    for (int i = 0; i < 3; i++) {
      assertThat(link.closed).isFalse();
      harness.read("q");
      harness.turn();
      link.say(new QueryResult(link.all(Query.class).get(i).request(), InstanceId.FIRST,
          new byte[0]));
      link.refuse(Kind.OVERLOADED, ClientHarness.SESSION, 1);
      harness.pass(ofMillis(600));
    }
    assertThat(link.closed).isTrue();
    assertThat(harness.accept().submitted()).containsExactly("1:a");
  }

  @Test
  void anOverloadedNodeThatTakesSomeCommandsIsKept() {
    ClientHarness.Link link = harness.withSession(stages, "a", "b", "c", "d", "e");
    for (int sequence = 1; sequence <= 5; sequence++) {
      link.refuse(Kind.OVERLOADED, ClientHarness.SESSION, sequence);
      harness.pass(ofMillis(600));
      link.applied(sequence, "");
    }
    assertThat(link.closed).isFalse();
  }

  @Test
  void aNodeThatTakesTheOldestCommandAtLastGetsTimeToAnswerIt() {
    ClientHarness.Link link = harness.withSession(stages, "a", "b");
    for (int firstRefused : List.of(1, 1, 2, 2, 2)) {
      assertThat(link.closed).isFalse();
      link.refuse(Kind.OVERLOADED, ClientHarness.SESSION, firstRefused);
      link.refuse(Kind.OVERLOADED, ClientHarness.SESSION, 2);
      harness.pass(ofMillis(600));
    }
    assertThat(link.closed).isTrue();
  }

  @Test
  void outcomesAndTheLogHaveTheReasonOfEachNode() {
    CompletableFuture<Outcome> command = harness.submit("a");
    CompletableFuture<ReadOutcome> read = harness.read("q");
    while (!command.isDone()) {
      boolean first = harness.asked.get(harness.asked.size() - 1).host().equals("a");
      harness.refuseConnection(first ? "another\ncluster" : "down");
      harness.pass(ofMillis(600));
    }
    assertThat(List.of(command.join().toString(), read.join().toString(), harness.log.get(0)))
        .allSatisfy(text ->
            assertThat(text).contains("a:1: another<U+000A>cluster", "b:2: down", "c:3: down"));
    assertThat(harness.log).as("one line a minute").hasSize(1);
  }

  @Test
  void aCommandThatWasSentEndsWithTheReasonOfItsRefusal() {
    harness.withSession(stages, "a").refuse(Kind.UNAVAILABLE, ClientHarness.SESSION, 1);
    while (!stages.get(0).isDone()) {
      harness.pass(ofMillis(600));
      harness.accept().refuse(Kind.UNAVAILABLE, ClientHarness.SESSION, 1);
    }
    assertThat(stages.get(0).join()).isInstanceOfSatisfying(Outcome.Indeterminate.class,
        outcome -> assertThat(outcome.toString()).contains("a:1: because"));
  }

  @Test
  void oldReasonsAreForgotten() {
    harness.refuseConnection("long ago");
    harness.pass(ofMillis(100));
    harness.accept().answersPings(new Pong(), ofSeconds(5));
    CompletableFuture<ReadOutcome> read = harness.read("q");
    harness.pass(ofSeconds(11));
    assertThat(read.getNow(null)).asString().contains("request timeout")
        .doesNotContain("long ago");
  }

  private static Members members(long era, String... addresses) {
    return new Members(new Era(era), List.of(addresses));
  }

  /** The addresses of the next attempts, which all fail. */
  private List<String> refuseAll(int attempts) {
    int before = harness.asked.size();
    for (int i = 0; i < attempts; i++) {
      harness.pass(ofMillis(600));
      harness.refuseConnection();
    }
    return harness.asked.stream().skip(before).map(Object::toString).toList();
  }
}
