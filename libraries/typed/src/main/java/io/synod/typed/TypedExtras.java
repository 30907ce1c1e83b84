package io.synod.typed;

import io.synod.api.replication.Importable;
import io.synod.api.replication.StateMachine;
import java.io.IOException;

/** {@code heapBytes} is as of the last snapshot that was written or restored. */
record TypedExtras(long heapBytes, Importable machine) implements StateMachine.Extras, Importable {
  @Override
  public void prepareImport(int level) throws IOException {
    machine.prepareImport(level);
  }

  /** Only a snapshot shows the size, and replicas take theirs at different times. */
  @Override
  public boolean ignoresDataLimit() {
    return true;
  }
}
