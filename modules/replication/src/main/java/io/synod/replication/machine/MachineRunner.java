package io.synod.replication.machine;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Runs the code of the user away from the loop: on a thread for a node, in the pool for a host, and
 * as events in the simulator. Loop thread only.
 */
public interface MachineRunner {
  /** Makes each call before it returns, in no time: for tools that read a stopped store. */
  MachineRunner AT_ONCE = new MachineRunner() {
    @Override
    public void start(Work work) {
      work.begin();
      work.run(() -> 0, () -> false);
      work.end();
    }

    @Override
    public void await() {}
  };

  /** Some calls of the state machine. Each step sees all that the one before has written. */
  interface Work {
    /** On the loop. */
    void begin();

    /**
     * On the machine's thread; does not throw.
     *
     * @param nanos a clock for that thread
     * @param isStopping whether no further call should begin
     */
    void run(LongSupplier nanos, BooleanSupplier isStopping);

    /** Whether {@link #end} is worth waking the loop. Ask after each turn, and after the run. */
    boolean isAwaited();

    /** On the loop. An exception stops the node. */
    void end();
  }

  /** Methods that the node would call for each command, or for each instance. */
  enum Hook {
    ADMIT, IS_FOR_MEMBERS, NOTES, NEXT_DEADLINE;

    /** Their names in {@code StateMachine}. */
    public List<String> methods() {
      return switch (this) {
        case ADMIT -> List.of("admit");
        case IS_FOR_MEMBERS -> List.of("isForMembers");
        case NOTES -> List.of("note", "awaitsNotes");
        case NEXT_DEADLINE -> List.of("nextDeadlineMillis");
      };
    }
  }

  /** Takes the steps of that work, beginning in this turn. No other work is under way. */
  void start(Work work);

  /** Blocks the loop until the work that is under way has ended. Throws if the node stops. */
  void await();

  /** False if the state machine is known to inherit the default, which needs no call. */
  default boolean overrides(Hook hook) {
    return true;
  }
}
