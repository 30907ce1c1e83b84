package io.synod.testkit.simulator.workload;

import io.synod.api.replication.Outcome;
import io.synod.testkit.oracle.AppliedResult;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.node.Endpoint;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A program that embeds a node and submits commands through it, in the node's own session. */
public final class LocalSubmitter {
  private static final long ORIGIN_BIT = 1L << 62;
  private static final int FIRST_CLIENT = 100;

  private final Workload workload;
  private final EventSimulator simulator;
  private final Observer observer;
  private final Endpoint node;
  private final SeededRandom random;
  private final SeededRandom requests;
  private int run;
  private long sequence;
  private long open;
  private long acknowledged;
  private long unknown;
  private boolean stopping;

  LocalSubmitter(Workload workload, EventSimulator simulator, Endpoint node) {
    this.workload = workload;
    this.simulator = simulator;
    this.observer = workload.observer();
    this.node = node;
    this.random = simulator.stream("submitter " + node.id());
    this.requests = simulator.stream("requests of submitter " + node.id());
  }

  void start() {
    simulator.after(random.exponential(4 * workload.thinkNanos()), this::act);
  }

  void finish() {
    stopping = true;
  }

  public boolean satisfied() {
    return open == 0 || run != node.starts();
  }

  /** How many of its commands were applied and answered. */
  public long acknowledged() {
    return acknowledged;
  }

  /** How many of its commands have ended with an unknown outcome. */
  public long unknown() {
    return unknown;
  }

  private void act() {
    if (stopping) {
      return;
    }
    if (!workload.isIdle()) {
      submitNow();
    }
    simulator.after(random.exponential(4 * workload.thinkNanos()), this::act);
  }

  /** Submits one more command, if the node is running. */
  public void submitNow() {
    submitNow(1);
  }

  /** Submits that many commands in one turn, if the node is running. */
  public void submitNow(int count) {
    node.event(() -> IntStream.range(0, count).forEach(i -> submit(0)));
  }

  /** Submits one command of that size in bytes. */
  public void submitLarge(int size) {
    node.event(() -> submit(size));
  }

  /**
   * Submits a command of a program, which gets the outcome as from a real node. {@code then} is
   * called within a turn of the node; never if the node is down, crashes, or has too many commands.
   */
  public void submit(byte[] content, Consumer<Outcome> then) {
    node.event(() -> submit(0, () -> content, outcome -> then.accept(
        outcome instanceof Outcome.Applied applied
            ? AppliedResult.outcome(
                applied.instance(), CheckedStateMachine.answer(applied.result()))
            : outcome)));
  }

  /** Submits a drawn command. The answer may never come. */
  public void submitAny(Consumer<Outcome> then) {
    node.event(() -> submit(0, () -> workload.application().commands().apply(requests), then));
  }

  /** Submits drawn commands in one turn, however many are open. Each gets an outcome. */
  public void submitBeyondWindow(int count, Consumer<Outcome> then) {
    node.event(() -> {
      for (int i = 0; i < count; i++) {
        noteStart();
        send(0, workload.application().commands().apply(requests), then);
      }
    });
  }

  private void submit(int leastSize) {
    submit(leastSize, () -> workload.application().commands().apply(requests), outcome -> {});
  }

  private void submit(int leastSize, Supplier<byte[]> contents, Consumer<Outcome> then) {
    noteStart();
    if (open < workload.window()) {
      send(leastSize, contents.get(), then);
    }
  }

  private void noteStart() {
    if (run != node.starts()) {
      run = node.starts();
      sequence = 0;
      open = 0;
    }
  }

  private void send(int leastSize, byte[] content, Consumer<Outcome> then) {
    long origin = ORIGIN_BIT | (long) node.index() << 32 | run;
    Command command = new Command(origin, ++sequence, false);
    int own = run;
    open++;
    workload.counted();
    observer.invoked(command);
    HistoryRecorder.Recorded recorded =
        workload.history().command(FIRST_CLIENT + node.index(), command, content);
    byte[] encoded = CheckedStateMachine.encode(command, content);
    node.machine().submit(CheckedStateMachine.padded(encoded, leastSize), outcome -> {
      heard(own, command, outcome);
      record(recorded, outcome);
      then.accept(outcome);
    });
  }

  private static void record(HistoryRecorder.Recorded recorded, Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied) {
      recorded.answered(CheckedStateMachine.answer(applied.result()));
    } else if (outcome instanceof Outcome.Rejected) {
      recorded.rejected();
    }
  }

  private void heard(int own, Command command, Outcome outcome) {
    if (own == run) {
      open--;
    }
    if (outcome instanceof Outcome.Applied applied) {
      acknowledged++;
      observer.acknowledged(
          command, applied.instance(), CheckedStateMachine.count(applied.result()));
    } else if (outcome instanceof Outcome.Rejected) {
      observer.rejected(command);
    } else if (outcome instanceof Outcome.Indeterminate) {
      unknown++;
    }
  }
}
