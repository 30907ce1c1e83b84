package io.synod.testkit.simulator;

import io.synod.abd.AbdReplica;
import io.synod.api.effect.MessageHandler;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.reconfig.change.ReconfigurationClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One node's algorithms, from a start to a crash, as the simulator drives them. To wrap one, extend
 * {@link ForwardingProcess}.
 */
public interface NodeProcess extends MessageHandler {
  /** Replays one record. */
  void recover(DurableRecord record);

  /** Takes part in the protocol from now on. */
  void start(boolean freshStore);

  /** Accepts commands and reads. */
  ReplicatedStateMachine machine();

  /**
   * The simulator's entry point for changes of the configuration.
   *
   * @deprecated Extend {@link ForwardingProcess}, which forwards it. To see the members, call
   *     {@link #membershipStatus}.
   */
  @Deprecated
  default ReconfigurationClient membership() {
    throw new UnsupportedOperationException("its members never change");
  }

  /** What it knows of the members. */
  default MembershipStatus membershipStatus() {
    throw new UnsupportedOperationException("its members never change");
  }

  /** Why it has no vote or the service stands still, as its status says; empty if all is well. */
  default Optional<String> problem() {
    return Optional.empty();
  }

  /** Why the next failure would do more harm, as its status says; empty if it would not. */
  default Optional<String> warning() {
    return Optional.empty();
  }

  /** Reads atomic registers as of one moment; throws if they are too large together. */
  default void snapshot(List<String> names, Consumer<Map<String, byte[]>> then) {
    registers().snapshot(names, then::accept, refusal -> {
      throw refusal;
    });
  }

  /**
   * The simulator's entry point for reads and writes of atomic registers.
   *
   * @deprecated Extend {@link ForwardingProcess}, which forwards it. To read, call
   *     {@link #snapshot}.
   */
  @Deprecated
  default AbdReplica registers() {
    throw new UnsupportedOperationException("it replicates a log");
  }

  /** The eras that it knows. */
  KnownConfigurations eras();

  /** The last applied instance. */
  InstanceId applied();

  /** The label of its messages. */
  default ClusterId cluster() {
    return ClusterId.NONE;
  }

  /** Whether it believes that it leads. */
  default boolean leading() {
    return false;
  }

  /** Whether its acceptor answers, which means that its store is known to have lost nothing. */
  default boolean votes() {
    return true;
  }

  /** Whether the last value that its acceptor has voted for is a change of members. */
  default boolean hasVotedForChange() {
    return false;
  }

  /** The node that it trusts as the leader. */
  default Optional<NodeId> leader() {
    return Optional.empty();
  }

  /** Creates processes. */
  interface Factory {
    /** Whether votes survive a restart. */
    boolean stable();

    /** Creates a process for one run of a node. */
    NodeProcess create(NodeInputs world);
  }
}
