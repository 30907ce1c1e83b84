package io.synod.api.replication;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.InstanceId;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Sessions, exactly-once commands and reads over total order broadcast. Any node accepts any call.
 * Loop thread only; callbacks run on the loop, or on another thread while the loop waits.
 */
public interface ReplicatedStateMachine {
  /**
   * Submits a command in this node's own session; the commands of one node take effect in the order
   * of their submission. {@code then} is called exactly once.
   */
  void submit(byte[] command, Consumer<Outcome> then);

  /**
   * Opens a session for a client; {@code then} receives its number, or -1 if that is not possible
   * now. {@code then} is called exactly once, also if several calls have the same nonce.
   */
  void openSession(long nonce, LongConsumer then);

  /**
   * Submits commands of a client's session, starting with {@code sequence}. The commands of a
   * session take effect in the order of their sequence numbers, each once. The client has received
   * all results below {@code answered}. The listener is called for each command. The session is
   * kept open until {@link #detach}.
   */
  void submit(
      long session, long sequence, long answered, List<byte[]> commands, SessionListener then);

  /**
   * Lets the log reject the oldest unanswered command of a client's session as {@code TOO_LARGE},
   * unless a copy of it is decided first. The listener gets the outcome in both cases. Later
   * commands must be submitted again. By default it is refused as overload.
   */
  default void withdraw(long session, long sequence, long answered, SessionListener then) {
    then.refused(sequence, true);
  }

  /**
   * The client has disconnected from this node: nothing more is sent or reported for its session.
   */
  void detach(long session, SessionListener listener);

  /** The client is still connected: its session must not expire. */
  void keepAlive(long session);

  /**
   * Reads; {@code minIndex} is used for stale reads. {@code then} is called exactly once. If
   * {@code query} is null, the state machine is not asked, and the answer is only the index.
   */
  void read(ReadMode mode, InstanceId minIndex, byte[] query, Reader then);

  /**
   * Reads the log as {@code Node.readLog} does; {@code cluster} is the name of this cluster.
   * {@code then} is called exactly once.
   */
  default void readLog(String cluster, Position after, int maxBytes, LogReader then) {
    then.accept(new LogOutcome.Refused(getClass().getName() + " must implement readLog"));
  }

  /** The last applied instance. */
  InstanceId applied();

  /** Receives the answer to a read. */
  interface Reader {
    /**
     * Whether there is space for an answer of any size now. While there is none, the state machine
     * is not asked, and the read waits until its deadline.
     */
    default boolean hasRoom() {
      return true;
    }

    /** The state machine is asked now; {@link #accept} follows when it has answered. */
    default void starts() {}

    /** The result of the read; called once. */
    void accept(ReadOutcome outcome);
  }

  /** Receives the answer to a read of the log. */
  interface LogReader {
    /** Whether there is space for an answer now. While there is none, the read waits. */
    default boolean hasRoom() {
      return true;
    }

    /** The result of the read; called once. */
    void accept(LogOutcome outcome);
  }

  /** Receives the results of a client session's commands. */
  interface SessionListener {
    /**
     * The log has decided command {@code sequence}, now or earlier: it was applied, with or without
     * a result, or rejected.
     */
    void answered(long sequence, Outcome outcome);

    /** The commands from {@code sequence} on were not accepted: try again later. */
    void refused(long sequence, boolean overloaded);

    /** The session is unknown or expired. */
    void expired();

    /**
     * The session has expired, and no copy of command {@code sequence} or of a later one has taken
     * effect or ever will. These commands may be sent again in a new session. Called instead of
     * {@link #expired} if the node knows this.
     */
    default void expiredBefore(long sequence) {
      expired();
    }
  }
}
