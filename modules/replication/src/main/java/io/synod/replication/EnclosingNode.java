package io.synod.replication;

import io.synod.api.model.NodeId;
import io.synod.api.replication.Limits;
import io.synod.replication.machine.MachineRunner;
import java.util.Collection;
import java.util.Optional;

/** What a {@link Replica} asks of the node around it. The answers change nothing. Loop thread. */
public interface EnclosingNode {
  /** An estimate of the current log time. */
  long nowMillis();

  /** Whether the log of a new leader may lack the time after a deadline. */
  boolean isTimeMissing();

  boolean isDiskFull();

  /** The members that keep the state machine. */
  Collection<NodeId> replicas();

  /** Those of them that vote or may lead in the active era, also if they are suspended. */
  Collection<NodeId> voters();

  /** The members that keep it after the change of members that this node runs. */
  Collection<NodeId> joining();

  /** Whether a note of that peer's state machine can be expected soon. */
  boolean sendsNotes(NodeId peer);

  /** Why this node cannot work with these limits, and what to do; empty if it can. */
  Optional<String> refusal(Limits limits);

  /** How many bytes of the log the node may keep in memory now. */
  long logMemory();

  /** Makes the calls of the state machine. */
  MachineRunner runner();
}
