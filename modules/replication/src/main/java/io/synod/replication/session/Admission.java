package io.synod.replication.session;

import io.synod.api.replication.Preadmission;
import io.synod.api.replication.StateMachine;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.MachineCalls;
import io.synod.replication.machine.MachineRunner.Hook;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** Passes new commands through {@link StateMachine#admit}, many in one call. Loop thread only. */
public final class Admission {
  private static final int MOST_IN_CALL = 64;

  private final MachineCalls calls;
  private final UnaryOperator<byte[]> admit;
  /** Null if the next command needs a call of its own. */
  private Commands open;

  /** The receiver of an outcome, if it may have asked {@link Preadmission} about its command. */
  public interface Caller {
    boolean isAdmitted();
  }

  /** {@code admit} runs on the machine's thread, and does not throw. */
  public Admission(MachineCalls calls, UnaryOperator<byte[]> admit) {
    this.calls = calls;
    this.admit = admit;
  }

  /** Returns that command, which is not sent before the state machine has seen these bytes. */
  Pending of(Pending pending, byte[] command) {
    if (!calls.overrides(Hook.ADMIT)) {
      return pending;
    }
    pending.stage = Pending.Stage.NEW;
    boolean isNew = open == null || open.waiting.size() == MOST_IN_CALL;
    open = isNew ? new Commands() : open;
    open.waiting.add(pending);
    open.bytes.add(command);
    if (isNew) {
      calls.ask(open);
    }
    return pending;
  }

  private final class Commands extends Call {
    private final List<Pending> waiting = new ArrayList<>();
    private final List<byte[]> bytes = new ArrayList<>();
    private final List<byte[]> admitted = new ArrayList<>();

    @Override
    protected String name() {
      return "admit()";
    }

    @Override
    protected boolean begin() {
      close();
      return true;
    }

    private void close() {
      open = open == this ? null : open;
    }

    @Override
    protected void run() {
      bytes.forEach(command -> admitted.add(admit.apply(command)));
    }

    @Override
    protected void end(long usedNanos) {
      for (int i = 0; i < waiting.size(); i++) {
        waiting.get(i).admitted(admitted.get(i));
      }
    }

    /** Then all of its commands have timed out. */
    @Override
    protected OptionalLong deadline() {
      return waiting.stream().mapToLong(each -> each.deadline.keptUntil())
          .reduce((one, other) -> one - other > 0 ? one : other);
    }

    @Override
    protected void overdue(String why) {
      close();
    }
  }
}
