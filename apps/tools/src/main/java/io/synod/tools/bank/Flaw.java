package io.synod.tools.bank;

import io.synod.api.replication.StateMachine;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.NodeParts;
import io.synod.typed.TypedClient;
import io.synod.typed.commit.TransactionId;

/** Breaks a rule of the typed code from outside, to show that an oracle finds it. */
public interface Flaw extends Alteration {
  Flaw NONE = new Flaw() {};

  @Override
  default NodeParts apply(NodeParts parts) {
    return parts;
  }

  /** The state machine to use, also as the model. */
  default StateMachine machine(StateMachine sound) {
    return sound;
  }

  /** Whether ordinary commands name their keys. */
  default boolean respectsLocks() {
    return true;
  }

  /** Whether the clock of a client with a cache goes on while it is paused. */
  default boolean countsPauses() {
    return true;
  }

  /** Called from time to time for each group. */
  default void meddle(TypedClient<Bank> group) {}

  /** Called for each group of a transaction that all have finished. */
  default void finished(TransactionId id, TypedClient<Bank> group) {}
}
