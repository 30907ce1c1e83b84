package io.synod.testkit.simulator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.machine.KeyValueHistory;
import io.synod.testkit.simulator.machine.KeyValueRequest;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HistoryRecorderTest {
  private final EventSimulator simulator = new EventSimulator(1);
  private final HistoryRecorder recorder = new HistoryRecorder(simulator, new KeyValueHistory());
  private final FirstApplications firsts = new FirstApplications(simulator);

  private static Command id(int number) {
    return new Command(1, number, false);
  }

  private static byte[] request(Operation.Kind kind, Object argument) {
    return new KeyValueRequest(kind, 3, argument, null).bytes(0);
  }

  private List<String> findings() {
    List<String> found = new ArrayList<>();
    recorder.check((property, first, second) -> found.add(property + ": " + second), firsts);
    return found;
  }

  private void pass() {
    simulator.runUntil(simulator.now() + 10);
  }

  @Test
  void unansweredOperationsStayOpenAndRejectedOnesAreOmitted() {
    recorder.command(1, id(1), request(Operation.Kind.WRITE, 5L));
    recorder.command(2, id(2), request(Operation.Kind.WRITE, 6L)).rejected();
    recorder.query(3, request(Operation.Kind.READ, null));
    assertThat(recorder.history())
        .containsExactly(Operation.write(1, "k3", 5L, 0, Operation.NEVER));
  }

  /** Without the log, the search gives up: there are too many sums of the open commands. */
  @Tag("simulation")
  @Test
  void aWrongReadIsFoundAmongManyCommandsWithoutAnAnswer() {
    for (int i = 1; i <= 40; i++) {
      recorder.command(1, id(i), request(Operation.Kind.ADD, 2L << i));
    }
    firsts.applied(null, InstanceId.FIRST, id(1), new Observer.Step(1, 0));
    pass();
    recorder.query(2, request(Operation.Kind.READ, null)).answered(KeyValueRequest.encoded(1L));
    assertThat(findings()).singleElement().asString().contains("k3.read() = 1");
  }

  @Test
  void aStaleReadOfAClientIsFound() {
    recorder.command(1, id(1), request(Operation.Kind.WRITE, 5L))
        .answered(KeyValueRequest.encoded(null));
    pass();
    HistoryRecorder.Recorded read = recorder.query(2, request(Operation.Kind.READ, null));
    pass();
    read.answered(KeyValueRequest.encoded(5L));
    assertThat(findings()).isEmpty();
    HistoryRecorder.Recorded stale = recorder.query(2, request(Operation.Kind.READ, null));
    pass();
    stale.answered(KeyValueRequest.encoded(null));
    assertThat(findings()).singleElement().asString()
        .startsWith("LinearizableHistory").contains("k3.read() = null");
  }
}
