package io.synod.testkit.oracle;

import io.synod.api.log.AppliedCommand;
import io.synod.api.replication.StateMachine;
import io.synod.testkit.oracle.machine.QueryChangesNothing;
import io.synod.testkit.oracle.machine.SameResult;
import io.synod.testkit.oracle.machine.SequentialModel;
import io.synod.testkit.oracle.machine.SnapshotEquivalence;
import io.synod.testkit.oracle.machine.StateByInstance;
import java.util.List;
import java.util.function.Supplier;

/** Several observers of a state machine as one; they are called in order. */
public record MachineObservers(List<MachineObserver> all) implements MachineObserver {
  /** All oracles of state machines. */
  public static MachineObservers oracles(
      ViolationReporter reporter, Supplier<? extends StateMachine> model) {
    return new MachineObservers(List.of(
        new SameResult(reporter), new QueryChangesNothing(reporter),
        new StateByInstance(reporter), new SequentialModel(reporter, model),
        new SnapshotEquivalence(reporter)));
  }

  @Override
  public void applied(NodeRun run, AppliedCommand step) {
    all.forEach(each -> each.applied(run, step));
  }

  @Override
  public void hashed(NodeRun run, Point at, long hash) {
    all.forEach(each -> each.hashed(run, at, hash));
  }

  @Override
  public void replayed(NodeRun run, Point at, long from, Hashes hashes) {
    all.forEach(each -> each.replayed(run, at, from, hashes));
  }

  @Override
  public void answeredAgain(NodeRun run, Point at, long from, Answers answers) {
    all.forEach(each -> each.answeredAgain(run, at, from, answers));
  }

  @Override
  public void answered(NodeRun run, Point at, AnsweredQuery query) {
    all.forEach(each -> each.answered(run, at, query));
  }

  @Override
  public void queried(NodeRun run, Point at, Hashes hashes) {
    all.forEach(each -> each.queried(run, at, hashes));
  }

  @Override
  public void ended() {
    all.forEach(MachineObserver::ended);
  }

  @Override
  public void noted(NodeRun run, Point at, byte[] note) {
    all.forEach(each -> each.noted(run, at, note));
  }
}
