package io.synod.testkit.oracle;

import io.synod.api.model.InstanceId;

/**
 * Observes the state machine that a run replicates. Commands are numbered from 1 in the order of
 * the log, so that a number means the same prefix of the log on every replica. Called on the
 * simulator's only thread; implementations must not change arrays. The default methods do nothing.
 */
public interface MachineObserver {
  /** A replica has applied a command. */
  default void applied(NodeRun run, AppliedCommand step) {}

  /** A machine has applied a note, which has a number like a command. */
  default void noted(NodeRun run, Point at, byte[] note) {}

  /** A replica's state has this hash, after applying a command or restoring a snapshot. */
  default void hashed(NodeRun run, Point at, long hash) {}

  /**
   * A second instance has restored a snapshot as of command {@code from} and applied the same
   * commands after it. Its state has the hash {@code found}, that of the replica itself has
   * {@code expected}.
   */
  default void replayed(NodeRun run, Point at, long from, Hashes hashes) {}

  /** That second instance has answered a command or a query, as the replica itself has. */
  default void answeredAgain(NodeRun run, Point at, long from, Answers answers) {}

  /** A replica has answered a query. */
  default void answered(NodeRun run, Point at, AnsweredQuery query) {}

  /** The hashes of the state before and after a query. */
  default void queried(NodeRun run, Point at, Hashes hashes) {}

  /** The run has ended without a violation. */
  default void ended() {}

  /** The position after a command, with its instance. */
  record Point(long number, InstanceId instance) {
    @Override
    public String toString() {
      return "command number " + number + " (instance " + instance.number() + ")";
    }
  }

  /** Two hashes that must be equal. */
  record Hashes(long expected, long found) {
    public boolean differ() {
      return expected != found;
    }
  }

  /** Two answers to a request that must be equal. */
  record Answers(byte[] request, byte[] expected, byte[] found) {}

  /** A query with the log time of the last command, the estimated current time and the answer. */
  record AnsweredQuery(long timeMillis, long nowMillis, byte[] query, byte[] answer) {}

  /** A command with its position, time and answer. */
  record AppliedCommand(Point at, int index, long timeMillis, int logFormat, long tokenFloor,
      byte[] command, byte[] result) {}
}
