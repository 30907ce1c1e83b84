package io.synod.runtime.node.io;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * Notices a state machine in the heap that another node of this process has used. That alone is
 * only a warning: the program may have emptied it, or its commands may be idempotent. A command
 * whose result differs from the first time proves the state wrong. Loop thread only.
 */
final class ReuseCheck extends ForwardingStateMachine {
  private static final String ADVICE = "give each node and each start a new instance";

  private final StateMachine machine;
  private final MachineHistories.History history;
  /** This node's number among the users of the instance; 0 until it changes the state. */
  /** The loop reads these two. */
  private volatile int user;
  private volatile Origin origin = Origin.GIVEN;
  private int compared;

  /** What is known about the state on which this node applies its log. */
  private enum Origin { GIVEN, SNAPSHOT, NOT_EMPTY }

  ReuseCheck(StateMachine machine) {
    this.machine = machine;
    this.history = MachineHistories.OF_THIS_PROCESS.of(machine);
  }

  @Override
  protected StateMachine inner() {
    return machine;
  }

  private void use() {
    if (user == 0) {
      user = history.addUser();
    }
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) throws CommandRejectedException {
    use();
    if (origin != Origin.GIVEN || compared == MachineHistories.History.COMMANDS) {
      return machine.apply(context, command);
    }
    int which = Objects.hash(context.instance(), context.index(), context.timeMillis(), command);
    try {
      byte[] result = machine.apply(context, command);
      compare(which, Arrays.hashCode(result));
      return result;
    } catch (CommandRejectedException e) {
      compare(which, -1);
      throw e;
    }
  }

  private void compare(int command, int result) {
    if (history.contradicts(compared++, command, result)) {
      origin = Origin.NOT_EMPTY;
    }
  }

  /** An exception in {@code apply} would lead to the advice to skip the command. */
  @Override
  public void endOfBatch(Context context) {
    if (origin == Origin.NOT_EMPTY) {
      throw new IllegalStateException("the state machine was not empty, because another node of"
          + " this process has applied the same commands to it: " + ADVICE);
    }
    machine.endOfBatch(context);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    use();
    origin = Origin.SNAPSHOT;
    machine.restore(snapshot);
  }

  Optional<String> warning() {
    boolean usedBefore = user > 1 && origin != Origin.SNAPSHOT;
    return !usedBefore && history.users() == user ? Optional.empty()
        : Optional.of("another node of this process has used the same state machine object, so"
            + " its state may be wrong: " + ADVICE);
  }
}
