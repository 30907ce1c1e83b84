package io.synod.replication.machine;

import java.util.List;

/**
 * Runs the code of the user away from the loop: on a thread for a node, in the pool for a host, and
 * as events in the simulator. Loop thread only.
 */
public interface MachineRunner {
  /** Makes each call before it returns, in no time: for tools that read a stopped store. */
  MachineRunner AT_ONCE = new MachineRunner() {
    @Override
    public void start(Work work) {
      work.end(work.begin().run(() -> 0, () -> false));
    }

    @Override
    public void await() {}
  };

  /** The loop's part in one slice. Between the two steps, the runner calls {@link Slice#run}. */
  interface Work {
    /** The machine's thread must see all that the loop has written before. */
    Slice begin();

    /**
     * Whether {@link #end} is worth waking the loop; ask after each turn. A slice that is not
     * complete always is.
     */
    boolean isAwaited();

    /** Whether {@link #begin} may wait a few milliseconds for more calls; ask after each turn. */
    boolean mayCollect();

    /** Whether the machine's thread may run {@link #end} between two turns. */
    boolean isRoutine();

    /** The loop must see all that the machine's thread has written. An exception stops the node. */
    void end(Slice.Result result);
  }

  /** Methods that the node would call for each command, instance or scrape of its metrics. */
  enum Hook {
    ADMIT, IS_FOR_MEMBERS, NOTES, NEXT_DEADLINE, OPEN_WORK;

    /** Their names in {@code StateMachine}. */
    public List<String> methods() {
      return switch (this) {
        case ADMIT -> List.of("admit");
        case IS_FOR_MEMBERS -> List.of("isForMembers");
        case NOTES -> List.of("note", "awaitsNotes");
        case NEXT_DEADLINE -> List.of("nextDeadlineMillis");
        case OPEN_WORK -> List.of("openWork");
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
