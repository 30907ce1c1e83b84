package io.synod.testkit.oracle.machine;

import io.synod.api.log.AppliedCommand;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.StateMachine;
import io.synod.testkit.oracle.AppliedResult;
import io.synod.testkit.oracle.Bytes;
import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Linearizability of any state machine, with the order of the log. A model executes the commands
 * one after the other. Its answers to commands, and to queries between them, must be those that the
 * clients received. {@link Linearizability} checks that the order of the log respects real time.
 */
public final class SequentialModel extends Oracle implements MachineObserver {
  private final Supplier<? extends StateMachine> model;
  /** Each step returns whether the model has done the same. */
  private final List<Predicate<StateMachine>> log = new ArrayList<>();
  private final TreeMap<Long, List<Asked>> queries = new TreeMap<>();

  /**
   * {@code model} creates a model for each run, which may be another instance of the state machine
   * itself.
   */
  public SequentialModel(ViolationReporter reporter, Supplier<? extends StateMachine> model) {
    super(reporter);
    this.model = model;
  }

  @Override
  public void applied(NodeRun run, AppliedCommand step) {
    if (step.at().number() == log.size() + 1L) {
      log.add(machine -> resultFits(machine, step));
    }
  }

  @Override
  public void noted(NodeRun run, Point at, byte[] note) {
    if (at.number() == log.size() + 1L) {
      log.add(machine -> {
        machine.applyNote(ByteBuffer.wrap(note));
        return true;
      });
    }
  }

  @Override
  public void answered(NodeRun run, Point at, AnsweredQuery query) {
    queries.computeIfAbsent(at.number(), number -> new ArrayList<>())
        .add(new Asked(run, at, query));
  }

  @Override
  public void ended() {
    try {
      replay(model.get());
    } catch (RuntimeException broken) {
      violated("the model was given the log of " + log.size() + " commands",
          "it threw " + broken);
    }
  }

  private void replay(StateMachine machine) {
    boolean well = queriesFit(machine, 0);
    for (int i = 0; well && i < log.size(); i++) {
      well = log.get(i).test(machine) && queriesFit(machine, i + 1L);
    }
  }

  private boolean resultFits(StateMachine machine, AppliedCommand step) {
    byte[] result =
        AppliedResult.of(machine, new At(step), ByteBuffer.wrap(step.command().clone())).bytes();
    boolean fits = Arrays.equals(result, step.result());
    if (!fits) {
      violated(
          "clients were answered " + Bytes.text(step.result()) + " to " + step.at() + ", "
              + Bytes.text(step.command()),
          "the model, given the log one command after the other, answers " + Bytes.text(result));
    }
    return fits;
  }

  private boolean queriesFit(StateMachine machine, long number) {
    for (Asked asked : queries.getOrDefault(number, List.of())) {
      AnsweredQuery query = asked.query;
      byte[] answer = machine.query(asked, ByteBuffer.wrap(query.query().clone()));
      if (!Arrays.equals(answer, query.answer())) {
        violated(
            asked.run + " answered " + Bytes.text(query.answer()) + " to the query "
                + Bytes.text(query.query()) + " after " + asked.at,
            "the model, given the log one command after the other, answers "
                + Bytes.text(answer));
        return false;
      }
    }
    return true;
  }

  private record Asked(NodeRun run, Point at, AnsweredQuery query) implements StateMachine.Context {
    @Override
    public InstanceId instance() {
      return at.instance();
    }

    @Override
    public long timeMillis() {
      return query.timeMillis();
    }

    @Override
    public long nowMillis() {
      return query.nowMillis();
    }
  }

  private record At(AppliedCommand step) implements StateMachine.Context {
    @Override
    public InstanceId instance() {
      return step.at().instance();
    }

    @Override
    public int index() {
      return step.index();
    }

    @Override
    public long timeMillis() {
      return step.timeMillis();
    }

    @Override
    public int logFormat() {
      return step.logFormat();
    }

    @Override
    public long tokenFloor() {
      return step.tokenFloor();
    }
  }
}
