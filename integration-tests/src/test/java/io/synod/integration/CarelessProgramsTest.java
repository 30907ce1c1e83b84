package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.abd.AbdNode;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.client.SynodClient;
import io.synod.integration.harness.QuickFounding;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that go on using an array or a state machine after they have handed it over. */
@Tag("slow")
class CarelessProgramsTest {
  private final String address = "127.0.0.1:" + FreePorts.one();
  @TempDir
  private Path directory;
  private final Tally tally = new Tally();
  private Node node;

  private NodeBuilder builder() {
    return Synod.node().set(QuickFounding.KEY, QuickFounding.VALUE)
        .set("synod.node", "n1").set("synod.members", "n1@" + address)
        .set("synod.data", directory.toString());
  }

  private void start(StateMachine machine) throws Exception {
    stop();
    node = builder().stateMachine(machine).start();
  }

  @AfterEach
  void stop() {
    if (node != null) {
      node.close();
    }
  }

  private static <T> T result(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(20, TimeUnit.SECONDS).join();
  }

  private byte[] addOne() {
    return ((Outcome.Applied) result(node.submit(new byte[] {1}))).result();
  }

  private byte[] sum() {
    return ((ReadOutcome.Answer) result(node.read(new byte[0]))).result();
  }

  private void submitAndOverwrite(Function<byte[], CompletionStage<Outcome>> submit) {
    for (int i = 0; i < 20; i++) {
      byte[] command = {1};
      CompletionStage<Outcome> outcome = submit.apply(command);
      command[0] = 0;
      result(outcome);
    }
    assertThat(sum()).containsExactly(20);
  }

  @Test
  void aNodeAppliesACommandAsItWasSubmitted() throws Exception {
    start(tally);
    submitAndOverwrite(node::submit);
  }

  @Test
  void aClientSendsACommandAsItWasSubmitted() throws Exception {
    start(tally);
    try (SynodClient client = SynodClient.builder("synod").node(address).build()) {
      submitAndOverwrite(client::submit);
    }
  }

  @Test
  void aRegisterKeepsTheValueThatWasWritten() throws Exception {
    try (AbdNode registers = builder().set("synod.variant", "abd").startRegisters()) {
      byte[] value = {1};
      result(registers.write("x", value));
      value[0] = 2;
      assertThat(result(registers.read("x")).orElseThrow()).containsExactly(1);
    }
  }

  @Test
  void resultsAndEventsShareNothingWithTheState() throws Exception {
    start(tally);
    byte[] first = addOne();
    sum()[0] = 50;
    assertThat(addOne()).containsExactly(2);
    assertThat(first).containsExactly(1);
    LogOutcome.Commands log = (LogOutcome.Commands) result(node.readLog(Position.START, 1000));
    assertThat(log.commands().get(0).events().get(0)).containsExactly(1);
  }

  @Test
  void aUsedStateMachineThatCountsCommandsTwiceStopsItsNode() throws Exception {
    start(tally);
    addOne();
    assertThatThrownBy(() -> {
      start(tally);
      result(node.stopped());
    }).hasStackTraceContaining("new instance");
    start(new Tally());
    assertThat(sum()).containsExactly(1);
  }

  @Test
  void aUsedStateMachineThatGivesTheSameResultsServesWithAWarning() throws Exception {
    start(tally);
    addOne();
    stop();
    tally.clear();
    start(tally);
    assertThat(sum()).containsExactly(1);
    assertThat(result(node.status()).warning().orElse("")).contains("new instance");
  }

  @Test
  void aSnapshotMakesAUsedStateMachineAsGoodAsNew() throws Exception {
    start(tally);
    addOne();
    result(node.snapshot());
    addOne();
    start(tally);
    assertThat(sum()).containsExactly(2);
    assertThat(result(node.status()).warning()).isEmpty();
  }
}
