package io.synod.api.node;

import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Receives measurements of one node. The node calls it on its own threads, several at the same
 * time. The methods must return within microseconds. Exceptions are logged and have no effect.
 */
public interface NodeObserver {
  /**
   * How long a command waited for each part of its way. The sum is the time from {@code submit} to
   * the outcome.
   *
   * <p>Later releases may add components.
   *
   * @param queueNanos until the node's loop took it
   * @param batchNanos until this node voted for the batch with the command; at other nodes than the
   *     leader this includes the way to the leader
   * @param diskNanos until that vote was on disk, or 0 if a quorum was faster
   * @param networkNanos until this node knew that a quorum had voted
   * @param applyNanos until the state machine had applied the batch up to this command
   */
  @MayGrow
  record CommandTimes(
      long queueNanos, long batchNanos, long diskNanos, long networkNanos, long applyNanos) {
    /** No time at all: the sum of no commands. */
    public static final CommandTimes ZERO = new CommandTimes(0, 0, 0, 0, 0);

    /** The sum of both, part by part. */
    public CommandTimes plus(CommandTimes other) {
      return new CommandTimes(queueNanos + other.queueNanos, batchNanos + other.batchNanos,
          diskNanos + other.diskNanos, networkNanos + other.networkNanos,
          applyNanos + other.applyNanos);
    }

    /** The nanoseconds of each part by its name, in the order in which they follow each other. */
    public Map<String, Long> parts() {
      Map<String, Long> parts = new LinkedHashMap<>();
      parts.put("queue", queueNanos);
      parts.put("batch", batchNanos);
      parts.put("disk", diskNanos);
      parts.put("network", networkNanos);
      parts.put("apply", applyNanos);
      return parts;
    }
  }

  /** Why another node leads. */
  enum LeaderChange {
    /** This node knew no leader since its start. */
    FIRST,
    /** The former leader sent nothing: it failed, or the network did. */
    SILENT,
    /** The former leader is no member any more, or may not lead. */
    REMOVED,
    /** The former leader still answers: it transferred leadership, or could not lead. */
    REPLACED
  }

  /**
   * A command is submitted whose times will be measured. Called on the thread of its caller.
   * {@link #command} follows before the next call, unless the command has no result.
   */
  default void submitted() {}

  /** A command that was submitted at this node was applied. Only some commands are measured. */
  default void command(CommandTimes times) {}

  /** The journal was forced to disk, which took this time. */
  default void forced(long nanos) {}

  /** A message to that node and its answer took this time. */
  default void roundTrip(NodeId peer, long nanos) {}

  /** This node knows a new leader. */
  default void leaderChanged(NodeId leader, LeaderChange reason) {}

  /**
   * This node has used a passive acceptor, such as a disk or a bucket. Tests at the start are not
   * reported.
   *
   * @param answered false if the acceptor cannot be used now; the node tries again regularly
   */
  default void passiveAcceptorUsed(NodeId acceptor, boolean answered) {}

  /**
   * The node has written a warning about its part in the cluster to its log.
   *
   * @param line a sentence that says what to do
   */
  default void warned(String line) {}

  /** The state machine has written this much of a snapshot; {@code done} if that is all. */
  default void snapshot(long bytes, boolean done) {}
}
