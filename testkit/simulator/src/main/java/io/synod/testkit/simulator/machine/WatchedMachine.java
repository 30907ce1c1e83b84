package io.synod.testkit.simulator.machine;

import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.testkit.oracle.AppliedResult;
import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.MachineObserver.Answers;
import io.synod.testkit.oracle.MachineObserver.Hashes;
import io.synod.testkit.oracle.MachineObserver.Point;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.world.TraceHash;
import io.synod.typed.Inspection;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state machine under test on one replica, and its shadow: a second instance that executes the
 * same commands and is regularly replaced by a new one, restored from a snapshot. To detect code
 * that relies on more than its contract, the buffer of a command is overwritten after the call, and
 * results are copied.
 */
final class WatchedMachine {
  private static final int COMMANDS_PER_HASH = 16;
  private static final int ALL_COMPARED = 16;
  private static final int EVENTS_PER_COMPARISON = 8;

  private final NodeRun run;
  private final Application application;
  private final MachineObserver watcher;
  private final StateMachine machine;
  private StateMachine shadow;
  private long shadowFrom;
  private int queries;
  private int rejections;

  WatchedMachine(NodeRun run, Application application, MachineObserver watcher) {
    this.run = run;
    this.application = application;
    this.watcher = watcher;
    this.machine = application.machine().get();
    this.shadow = application.machine().get();
  }

  /** A call of user code. */
  private interface Call<T> {
    T run() throws IOException;
  }

  private <T> T guarded(String what, Point at, Call<T> call) {
    try {
      return call.run();
    } catch (IOException | RuntimeException | StackOverflowError | AssertionError thrown) {
      throw new MachineFailure(what + " at " + at, thrown);
    }
  }

  byte[] apply(StateMachine.Context context, Point at, byte[] command) {
    AppliedResult answer = guarded("apply", at, () -> applied(machine, context, command));
    byte[] result = answer.bytes();
    if (answer.rejected() && isSampled(++rejections) && state(machine, at) != state(shadow, at)) {
      throw new MachineFailure("apply at " + at, new IllegalStateException(
          "it changed the state although it rejected the command"));
    }
    watcher.applied(run, new MachineObserver.AppliedCommand(
        at, context.index(), context.timeMillis(), context.logFormat(), context.tokenFloor(),
        command, result));
    byte[] again = guarded("apply", at, () -> applied(shadow, context, command)).bytes();
    if (shadowFrom > 0) {
      watcher.answeredAgain(run, at, shadowFrom, new Answers(command, result, again));
    }
    if (at.number() % ((long) COMMANDS_PER_HASH * application.sampling()) == 0) {
      hash(at);
      renewShadow(at);
    }
    return result;
  }

  /** The machine, if it takes part with notes, an origin and the admission of commands. */
  Optional<StateMachine> withNotes() {
    return application.hasNotes() ? Optional.of(machine) : Optional.empty();
  }

  void applyNote(Point at, byte[] note) {
    guarded("applyNote", at, () -> {
      machine.applyNote(ByteBuffer.wrap(note));
      shadow.applyNote(ByteBuffer.wrap(note));
      return note;
    });
    watcher.noted(run, at, note);
  }

  /** Whether to compare states at this event, because that takes long. */
  private boolean isSampled(int events) {
    return events <= ALL_COMPARED / application.sampling()
        || events % (EVENTS_PER_COMPARISON * application.sampling()) == 0;
  }

  private static AppliedResult applied(
      StateMachine machine, StateMachine.Context context, byte[] command) {
    byte[] lent = command.clone();
    AppliedResult result = AppliedResult.of(machine, context, ByteBuffer.wrap(lent));
    Arrays.fill(lent, (byte) 0xDB);
    if (result.bytes() == null) {
      throw new IllegalStateException("apply returned null instead of a result");
    }
    return new AppliedResult(result.bytes().clone(), result.rejected());
  }

  byte[] query(StateMachine.Context context, Point at, byte[] query) {
    boolean compare = isSampled(++queries);
    long before = compare ? state(machine, at) : 0;
    byte[] answer = answerOf(machine, context, at, query);
    if (compare) {
      watcher.queried(run, at, new Hashes(before, state(machine, at)));
    }
    watcher.answered(run, at, new MachineObserver.AnsweredQuery(
        context.timeMillis(), context.nowMillis(), query, answer.clone()));
    if (compare && shadowFrom > 0) {
      watcher.answeredAgain(
          run, at, shadowFrom, new Answers(query, answer, answerOf(shadow, context, at, query)));
    }
    return answer;
  }

  private byte[] answerOf(StateMachine of, StateMachine.Context context, Point at, byte[] query) {
    byte[] answer = guarded("query", at, () -> of.query(context, ByteBuffer.wrap(query.clone())));
    if (answer == null) {
      throw new MachineFailure("query at " + at, new IllegalStateException("it returned null"));
    }
    return answer;
  }

  OptionalLong nextDeadlineMillis(Point at, long timeMillis) {
    return guarded("nextDeadlineMillis", at, () -> machine.nextDeadlineMillis(timeMillis));
  }

  /** Compares the state with those of other replicas and of the shadow. */
  void hash(Point at) {
    long hash = state(machine, at);
    if (shadowFrom > 0) {
      watcher.replayed(run, at, shadowFrom, new Hashes(hash, state(shadow, at)));
    }
    watcher.hashed(run, at, hash);
  }

  private void renewShadow(Point at) {
    byte[] snapshot = guarded("snapshot", at, () -> SnapshotBytes.of(shadow));
    shadow = restored(at, snapshot);
    shadowFrom = at.number();
  }

  private StateMachine restored(Point at, byte[] snapshot) {
    StateMachine fresh = application.machine().get();
    guarded("restore", at, () -> restore(fresh, snapshot));
    return fresh;
  }

  private static StateMachine restore(StateMachine machine, byte[] snapshot) throws IOException {
    machine.restore(new ByteArrayInputStream(snapshot));
    return machine;
  }

  SnapshotContent snapshot(Point at) {
    watcher.hashed(run, at, state(machine, at));
    return guarded("snapshot", at, machine::snapshot);
  }

  Optional<LogicalState> logicalState(StateMachine.Context context) {
    return machine.logicalState(context);
  }

  void restore(Point at, byte[] snapshot) {
    guarded("restore", at, () -> restore(machine, snapshot));
    shadow = restored(at, snapshot);
    shadowFrom = at.number();
    watcher.hashed(run, at, state(machine, at));
  }

  private long state(StateMachine of, Point at) {
    byte[] bytes =
        guarded("snapshot", at, () -> Inspection.comparing(() -> application.state().apply(of)));
    long hash = bytes.length;
    ByteBuffer words = ByteBuffer.wrap(bytes);
    while (words.remaining() >= Long.BYTES) {
      hash = TraceHash.mix(hash, words.getLong());
    }
    while (words.hasRemaining()) {
      hash = TraceHash.mix(hash, words.get());
    }
    return hash;
  }
}
