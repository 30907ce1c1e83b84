package io.synod.testkit.oracle;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.replication.ReadMode;
import io.synod.api.storage.DurableRecord;
import io.synod.reconfig.master.MasterState;
import java.util.List;

/**
 * Observes a run. Called on the simulator's only thread, at the virtual time of the event.
 * Implementations must neither block nor change the arguments. The default methods do nothing.
 */
public interface Observer {
  /** A node starts, before its journal is replayed. */
  default void started(NodeRun run) {}

  /** A starting node has read a record from its disk. */
  default void recovered(NodeRun run, DurableRecord record) {}

  /** A node has restored its state machine from a snapshot as of {@code last}. */
  default void restored(NodeRun run, InstanceId last) {}

  /** A node has crashed or stopped. */
  default void stopped(NodeRun run) {}

  /** A node has appended a record to its journal. */
  default void persisted(NodeRun run, DurableRecord record) {}

  /** A record is durable; called in the order of {@link #persisted}. */
  default void forced(NodeRun run, DurableRecord record) {}

  /** An algorithm hands over a message, which may have to wait for the disk before it leaves. */
  default void queued(NodeRun from, NodeId to, Message message) {}

  /**
   * A message leaves, or reaches the node itself. Messages to the node itself may overtake those to
   * others.
   */
  default void sent(NodeRun from, NodeId to, Message message) {
    if (message instanceof RegisterMessage inBallot) {
      sentInBallot(from, to, inBallot);
    }
  }

  /**
   * Override this instead of {@link #sent} to see only messages between proposers and acceptors.
   * Runs are then faster, because most messages are heartbeats.
   */
  default void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {}

  /** A message has arrived. */
  default void received(NodeRun to, NodeId from, Message message) {}

  /**
   * The content of a passive acceptor corresponds to this message to that process at this moment.
   * The process will receive it soon.
   */
  default void passiveSaid(NodeId passive, NodeRun to, Message message) {}

  /** propose(v) was called. */
  default void proposed(NodeRun run, Value value) {}

  /** toDeliver was called for one instance. */
  default void delivered(NodeRun run, InstanceId instance, Value value) {}

  /** A snapshot has replaced everything up to {@code last}. */
  default void installed(NodeRun run, InstanceId last) {}

  /** A state machine has applied a command, its {@code count}-th. */
  default void applied(NodeRun run, InstanceId instance, Command command, Step step) {}

  /** The state machine of a replica has a deadline at that log time. */
  default void deadline(NodeRun run, long atMillis) {}

  /** A client has submitted a command for the first time. */
  default void invoked(Command command) {}

  /** A client was told that its command was the {@code count}-th to take effect. */
  default void acknowledged(Command command, InstanceId instance, long count) {}

  /** A client was told that its command has not taken effect and never will. */
  default void rejected(Command command) {}

  /** A client has requested a linearizable read, which a quorum confirms or a lease permits. */
  default void readInvoked(long request, ReadMode mode) {}

  /** The client was told that {@code count} commands have taken effect. */
  default void readAnswered(long request, ReadMode mode, long count) {}

  /** From now until the end of the run, clocks exceed the bound that leases rely on. */
  default void clocksBreakBound() {}

  /** The configuration master has reached this state. */
  default void master(MasterState state) {}

  /** An event has occurred at the interface between two layers of a node. */
  default void layer(NodeRun run, LayerEvent event) {}

  /**
   * From now on there are no faults, and no message that a fault has delayed is still on its way.
   * In a run without faults, this is called some time after the start.
   */
  default void calm() {}

  /** The run is {@link #calm}, and no client has a pending request. */
  default void idle() {}

  /**
   * Whether the properties that must eventually hold do hold now; called after all faults have
   * ended.
   */
  default boolean settled() {
    return true;
  }

  /** The run has ended; these nodes are running. */
  default void ended(List<ReplicaState> replicas) {}

  /** The result of applying a command: its number and the digest after it. */
  record Step(long count, long digest) {}
}
