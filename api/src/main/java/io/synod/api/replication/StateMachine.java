package io.synod.api.replication;

import io.synod.api.membership.MemberGoal;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.NodeListener;
import io.synod.api.node.OpenWork;
import io.synod.api.storage.SnapshotContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The application that is replicated. One thread of the node makes all calls; in a host, threads of
 * a pool do, one at a time. {@code apply} must be deterministic: its effect may depend on the
 * state, the command and the context only, not on a clock, random numbers or the order of a hash
 * map.
 *
 * <p>A state machine must be empty when its node starts. The node restores the newest snapshot, if
 * there is one, and applies all later commands again. So a state machine that keeps its data
 * elsewhere, such as in a database or a file, and does not start empty gets these commands twice.
 * Use a {@link DiskStateMachine} for local files, and follow the log for a database server.
 * Give each node a new instance: a node warns about one that another node has used, and stops if a
 * command has another result there than at the first time.
 *
 * <p>A method may block for any time. The node goes on voting meanwhile, and only the commands and
 * reads at this node wait, until their time-out. So a method must not wait for the outcome of
 * another request. It may call {@code Node.close()}, which returns at once there; the node stops
 * after the method. To stop the node because of an error, throw an exception instead of calling
 * {@code System.exit()}.
 *
 * <p>An exception stops the replica only in {@code apply}, {@code endOfBatch}, {@code applyNote},
 * {@code restore}, {@code background} and the methods for the origin. Null counts as an
 * exception, except from {@code apply} and {@code query}.
 *
 * <p>Let a decorator extend {@link ForwardingStateMachine}. If it inherits a default method that
 * the machine inside it overrides, the status of the node warns. Later releases add no methods
 * here or to {@link Extras}. Synod's own state machines have further hooks in the object that
 * {@link #extras} returns, so a decorator should return that very object.
 */
public interface StateMachine {
  /** The position of a command in the log, and its time. */
  interface Context {
    /** The instance that decided the command. */
    InstanceId instance();

    /**
     * The place of the command in its instance. Both together are its position in the log, which
     * rises from command to command, with gaps. It is 0 in a query.
     */
    default int index() {
      return 0;
    }

    /**
     * Adds an event to this command, for those who follow the log ({@code Node.readLog}). It must
     * be the same at every replica. The node copies the array. The events of a rejected
     * command are dropped. Has no effect outside {@link StateMachine#apply}.
     */
    default void emit(byte[] event) {}

    /**
     * Sets the goal for the members, atomically with this command; a rejected command sets none.
     * It must be the same at every replica. Call it before you change the state, because it may
     * reject the command. Has no effect outside {@link StateMachine#apply}.
     *
     * @throws CommandRejectedException if the goal is invalid, if the cluster is below level 5, or
     *     in a group of hosts, whose members the placement service chooses
     */
    default void wantMembers(MemberGoal goal) throws CommandRejectedException {
      goal.validationError().ifPresent(why -> {
        throw new CommandRejectedException(why);
      });
    }

    /**
     * The log time in milliseconds since 1970: the leader writes it into the log, it never goes
     * back, and it is the same at every replica. Only this time may decide whether a deadline has
     * passed.
     */
    long timeMillis();

    /**
     * The current log time, as this node estimates it: for a query that tells how much time is
     * left. Nodes may differ. While a command is applied, it equals {@link #timeMillis}.
     */
    default long nowMillis() {
      return timeMillis();
    }

    /** The limits for this command: the same at every replica. */
    default Limits limits() {
      return Limits.DEFAULT;
    }

    /**
     * The version of the log format at this command: the same at every replica. It rises when all
     * replicas run a release that supports the next version. A state machine that is released with
     * Synod accepts new kinds of commands from such a version on. It is 0 for a command that
     * release a82f4a2 has written.
     */
    default int logFormat() {
      return 1;
    }

    /**
     * Every fencing token that is issued now must be above this number: the same at every replica.
     * It is 0 until the cluster is created from a backup or from one survivor. Then it is above the
     * tokens that the earlier cluster has issued, which the state may not know. The same goes for
     * a group that is created with the name of a deleted one.
     */
    default long tokenFloor() {
      return 0;
    }
  }

  /** The cluster as this node knows it now, for {@link #note}. Other nodes may know another one. */
  interface Cluster {
    /** This node. */
    NodeId self();

    /** Whether this node leads. */
    boolean leads();

    /**
     * The members that keep the state machine, in order. At the leader also those that a change in
     * progress adds.
     */
    List<NodeId> replicas();

    /** Whether the log takes notes. It does from format 3 on, which all members must support. */
    boolean takesNotes();

    /** As {@link Context#logFormat}, at the end of what this node has applied. */
    default int logFormat() {
      return 1;
    }

    /** As {@link Context#timeMillis}, at the end of what this node has applied. */
    default long timeMillis() {
      return 0;
    }

    /**
     * The monotonic clock of this node, for a note that is due after a while. Unlike the log time
     * it never jumps. Only differences within one run of the node have a meaning. The default is a
     * clock that stands still.
     */
    default long nanos() {
      return 0;
    }
  }

  /**
   * Optional facts about a state machine. They never affect the replicated state. If a method
   * throws, its default counts.
   */
  interface Extras {
    /** All defaults. */
    Extras NONE = new Extras() {};

    /**
     * About how many bytes of the heap the state needs; 0 if that is unknown. The node asks after
     * its start and after each snapshot. Its status warns if a restore may soon not fit. A host
     * loads and unloads replicas by it, and takes the length of a snapshot if it is unknown.
     */
    default long heapBytes() {
      return 0;
    }

    /** Whether {@link Limits#dataBytes} has no effect, which {@code synod limits} then says. */
    default boolean ignoresDataLimit() {
      return false;
    }

    /**
     * Any text that changes with the code of this state machine.
     *
     * @deprecated nothing asks for it: a host loads all its replicas once after each start
     */
    @Deprecated
    default String codeVersion() {
      return "";
    }
  }

  /** The further hooks of this state machine, never null. Must change nothing. */
  default Extras extras() {
    return Extras.NONE;
  }

  /**
   * Applies a command and returns its result; null is an empty result. The node keeps a copy for
   * retries. If the result is larger than {@link Limits#resultBytes},
   * the command counts as applied and its caller receives {@link Outcome.ResultDropped}.
   *
   * <p>Every exception except {@link CommandRejectedException} stops this replica, because its
   * state may then differ from the state of the others.
   *
   * @param command read-only, and valid during the call only, from position to limit
   * @throws CommandRejectedException to reject the command; the state must be unchanged
   */
  byte[] apply(Context context, ByteBuffer command) throws CommandRejectedException;

  /**
   * The commands of one instance have all been given to {@link #apply}: the place to write them
   * together. No query and no snapshot comes between them and this call, but {@link #logicalState}
   * may. Must not change what commands and queries see. Every exception stops this replica.
   */
  default void endOfBatch(Context context) {}

  /**
   * Whether only members may submit this command. A node asks before it takes a command of a client
   * on another machine, and refuses it if the answer is true or the method throws.
   *
   * @param command not to be changed
   */
  default boolean isForMembers(byte[] command) {
    return false;
  }

  /**
   * Whether a node takes this command although its disk or heap is almost full. Return true for
   * commands that delete data, or end work that has begun, and add little or nothing. Without such
   * commands, a state that fills its space can only be given more. Asked only while space is short;
   * with a full heap, only for up to 64 KiB. Must change nothing. If it throws, the answer is
   * false.
   *
   * @param command not to be changed; it may be malformed
   */
  default boolean freesSpace(byte[] command) {
    return false;
  }

  /**
   * The bytes that this node writes into the log for a submitted command. A check whose result may
   * differ between releases of the application belongs here: return bytes that every release
   * rejects in place of a command that fails it. Must change nothing. If the method throws, or
   * returns null or more bytes than it got, the command stays as it is.
   *
   * @param command not to be changed
   */
  default byte[] admit(byte[] command) {
    return command;
  }

  /**
   * What this replica wants to tell all replicas through the log, such as the members or a fact
   * about its release; empty if nothing. The node asks very often. The method must not change the
   * replicated state. A note may be lost, or applied twice: return it until the state shows that it
   * was applied. Keep it small, like a command. If the method throws, the node logs this and asks
   * again later.
   *
   * @param cluster valid during the call only
   */
  default Optional<byte[]> note(Cluster cluster) {
    return Optional.empty();
  }

  /**
   * Whether the first requests after the start of this node should wait, because {@linkplain #note
   * notes} of the replicas are about to change how they are handled. This is only a wish: commands
   * wait for at most half of the request time-out, reads for 2 s, and neither waits if a replica is
   * down or the method throws. Must change nothing.
   *
   * @param cluster valid during the call only
   */
  default boolean awaitsNotes(Cluster cluster) {
    return false;
  }

  /**
   * Applies a {@link #note} of any replica, in the order of the log. As deterministic as
   * {@link #apply}. Every exception stops this replica.
   *
   * @param note read-only, and valid during the call only, from position to limit
   */
  default void applyNote(ByteBuffer note) {}

  /**
   * Describes the state before the first command, for example by a hash of the data that it is
   * loaded with; empty if replicas need not compare it. The leader writes it into the log. It must
   * be the same in all releases of the application, and small, like a command. The node may ask at
   * any time, also after commands. Every exception stops this replica.
   */
  default Optional<byte[]> describeOrigin() {
    return Optional.empty();
  }

  /**
   * Gets the first {@linkplain #describeOrigin origin} in the log, unless this replica has restored
   * a snapshot. It follows commands if the log began without one. Throw if this replica has begun
   * with another state: every exception stops it. The default compares the bytes.
   */
  default void acceptOrigin(byte[] ofCluster) {
    if (describeOrigin().filter(own -> !Arrays.equals(own, ofCluster)).isPresent()) {
      throw new IllegalStateException("describeOrigin() differs from that of the cluster");
    }
  }

  /**
   * A command that a host submits before it deletes this group; empty if the group may always be
   * deleted. If {@link #apply} rejects it, the group stays, and the operator gets the reason. The
   * command may be applied more than once, and the deletion may still fail afterwards. Must change
   * nothing. If the method throws, the group stays.
   *
   * <p>The replica that is asked may be behind. So whether there is a command must not depend on
   * the state: check the state in {@code apply}. A forced deletion does not call this method.
   */
  default Optional<byte[]> beforeDeletion() {
    return Optional.empty();
  }

  /**
   * The work that this state needs beside its commands, such as ending the transactions of dead
   * clients. The node asks once, when it has started, and adds the listener. A listener of the same
   * class that the application adds replaces it. The listener runs on other threads, so it must
   * reach the state only through {@code replica}. Every exception stops this replica.
   */
  default Optional<NodeListener> background(ClusterAccess replica) {
    return Optional.empty();
  }

  /**
   * A command that makes a backup of all groups consistent; empty if this group shares no work with
   * others. A host submits it to all groups before it takes the first snapshot, repeats it to renew
   * the hold, and submits it with a time of zero after the last snapshot. While the hold lasts, the
   * group must take no step that the snapshots of other groups would have to contain, too.
   *
   * <p>The results of all these commands must be equal exactly if the hold has lasted without a
   * break; otherwise the host discards the snapshots. If {@link #apply} rejects the first command,
   * the backup gets a warning. As in {@link #beforeDeletion}, the method must change nothing, and
   * whether there is a command must not depend on the state. If it throws, the backup fails.
   * So it does if this method is not overridden, but a state machine in a field has a command.
   *
   * @param backup tells backups apart that run at the same time
   * @param time after so much log time the hold must end by itself, because the host may have died
   */
  default Optional<byte[]> holdForBackup(long backup, Duration time) {
    return Optional.empty();
  }

  /**
   * The transactions and leases in the state, for metrics. Must change nothing. An exception only
   * leaves the metrics without a value.
   *
   * @param nowMillis as {@link Context#nowMillis}
   */
  default OpenWork openWork(long nowMillis) {
    return OpenWork.NONE;
  }

  /**
   * Answers a read without changing anything; null is an empty result. If the method throws, or if
   * the result is larger than {@link Limits#resultBytes}, this read ends as
   * {@link ReadOutcome.Failed}, and nothing else is affected. To stop a replica whose files are
   * damaged, throw an {@code UncheckedIOException} with a {@code StorageException} as its cause.
   */
  byte[] query(ByteBuffer query);

  /**
   * As {@link #query(ByteBuffer)}, for a state machine with deadlines. The node calls this method,
   * which calls the other one by default. The log time may have passed deadlines since the last
   * command.
   */
  default byte[] query(Context context, ByteBuffer query) {
    return query(query);
  }

  /**
   * The earliest log time after {@code timeMillis} at which something ends by itself, such as a key
   * or a lease; empty if there is none. The leader then writes the time into the log, so that
   * queries at all replicas notice the end even if no command arrives. Called after each batch.
   * If it throws, the node logs that, and deadlines pass only with commands until it works again.
   */
  default OptionalLong nextDeadlineMillis(long timeMillis) {
    return OptionalLong.empty();
  }

  /**
   * A consistent view of the current state. Another thread writes it while more commands are
   * applied. If the method throws, the node keeps its log and tries again later. A host also writes
   * a view only to count its bytes, between two commands, before it unloads the replica.
   *
   * <p>A written snapshot replaces the log, and the node cannot try {@link #restore} without losing
   * the state. If restoring can fail, read the bytes back in {@link SnapshotContent#writeTo} and
   * throw there: the log is then kept, too.
   */
  SnapshotContent snapshot();

  /**
   * A consistent view of the current state, for the check that all replicas have the same state
   * ({@code synod verify}); empty if this state machine provides none. All replicas call it at the
   * same position of the log, by default regularly while commands arrive; a node may also call it
   * only to see whether there is a view. It must change nothing. A view for a snapshot may be in
   * use at the same time. If the method throws, this replica is not compared, and nothing else is
   * affected.
   */
  default Optional<LogicalState> logicalState(Context context) {
    return Optional.empty();
  }

  /**
   * The present state for a consumer, who gets these bytes as a {@code StateStream} and follows
   * the log; empty if this state machine offers none. Later commands must not show in the stream.
   *
   * <p>The state machine's thread reads it, a page at a time and between commands, so produce the
   * bytes when they are read. Up to four streams are open at a time. The node closes each one when
   * the consumer has ended or fallen silent, or a peer's snapshot replaces the state; a
   * {@link DiskStateMachine} is closed before. A node that stops does not close them. An exception
   * fails only this consumer.
   */
  default Optional<InputStream> openState(Context context) {
    return Optional.empty();
  }

  /**
   * Replaces the whole state by the content of a snapshot. Every exception stops the replica, which
   * keeps the snapshot and its log.
   */
  void restore(InputStream snapshot) throws IOException;
}
