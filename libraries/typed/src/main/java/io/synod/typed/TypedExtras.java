package io.synod.typed;

import io.synod.api.replication.StateMachine;

/** {@code heapBytes} is as of the last snapshot that was written or restored. */
record TypedExtras(long heapBytes) implements StateMachine.Extras {
  /** Only a snapshot shows the size, and replicas take theirs at different times. */
  @Override
  public boolean ignoresDataLimit() {
    return true;
  }
}
