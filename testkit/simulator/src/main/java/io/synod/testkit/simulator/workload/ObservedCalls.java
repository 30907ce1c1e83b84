package io.synod.testkit.simulator.workload;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.Optional;
import java.util.function.Consumer;

/** Draws the commands and reads of one client, and tells the oracles their outcomes. */
final class ObservedCalls {
  private final Workload workload;
  private final EventSimulator simulator;
  private final Observer observer;
  private final SeededRandom requests;
  private final int client;

  /** {@code ended} takes the outcome, once. */
  record Call<T>(byte[] bytes, Consumer<T> ended) {}

  ObservedCalls(Workload workload, EventSimulator simulator, int client) {
    this.workload = workload;
    this.simulator = simulator;
    this.observer = workload.observer();
    this.requests = simulator.stream(workload.name() + "requests of client " + client);
    this.client = client;
  }

  /** The first of the origins that the commands of this client may have. */
  long firstOrigin() {
    return (client + 1L) << 20;
  }

  Call<Outcome> command(Command command) {
    byte[] content = workload.application().commands().apply(requests);
    observer.invoked(command);
    workload.counted();
    HistoryRecorder.Recorded recorded = workload.history().command(client, command, content);
    return new Call<>(CheckedStateMachine.encode(command, content), outcome -> {
      if (outcome instanceof Outcome.Applied applied) {
        recorded.answered(CheckedStateMachine.answer(applied.result()));
        observer.acknowledged(
            command, applied.instance(), CheckedStateMachine.count(applied.result()));
      } else if (outcome instanceof Outcome.Rejected rejected && wasNotSent(rejected.reason())) {
        recorded.rejected();
        observer.rejected(command);
      } else if (!(outcome instanceof Outcome.Indeterminate) && !simulator.dataLost()) {
        // After a loss of data, the command may be at a position that the operator has had skipped.
        simulator.violated(new Violation("SameResult", "the checked state machine applies every"
            + " command", "client " + client + " got " + outcome, simulator.now()));
      }
    });
  }

  private static boolean wasNotSent(Outcome.Rejected.Reason reason) {
    return reason == Outcome.Rejected.Reason.UNAVAILABLE
        || reason == Outcome.Rejected.Reason.OVERLOADED;
  }

  /** Not part of the history if the application has no queries. */
  Call<ReadOutcome> read(ReadMode mode) {
    long request = workload.nextRead();
    observer.readInvoked(request, mode);
    byte[] content = workload.application().queries() == null
        ? null : workload.application().queries().apply(requests);
    Optional<HistoryRecorder.Recorded> recorded = Optional.ofNullable(content)
        .filter(any -> workload.judges(mode)).map(query -> workload.history().query(client, query));
    return new Call<>(CheckedStateMachine.query(content), outcome -> {
      if (outcome instanceof ReadOutcome.Answer answer) {
        recorded.ifPresent(call -> call.answered(CheckedStateMachine.answer(answer.result())));
        observer.readAnswered(request, mode, CheckedStateMachine.count(answer.result()));
      }
    });
  }
}
