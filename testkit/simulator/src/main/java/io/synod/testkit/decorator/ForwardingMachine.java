package io.synod.testkit.decorator;

import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;

/** Forwards all calls to another state machine. Subclasses override some of them. */
public abstract class ForwardingMachine extends ForwardingStateMachine {
  protected final StateMachine inner;

  /** Forwards to {@code inner}. */
  protected ForwardingMachine(StateMachine inner) {
    this.inner = inner;
  }

  @Override
  protected final StateMachine inner() {
    return inner;
  }
}
