package io.synod.typed;

import io.synod.api.replication.Importable;
import io.synod.api.replication.Preadmission;
import io.synod.api.replication.StateMachine;
import java.io.IOException;

/** {@code heapBytes} is as of the last snapshot that was written or restored. */
record TypedExtras(long heapBytes, Importable machine, Types<?> types)
    implements StateMachine.Extras, Importable, Preadmission {
  @Override
  public boolean isFor(StateMachine other) {
    return other instanceof TypedStateMachine<?>;
  }

  /** Only the state tells which rule a {@link Corrected} command gets. */
  @Override
  public boolean admitsUnchanged(byte[] command) {
    try {
      return TypedStateMachine.isOrdinary(types.decode(Object.class, command, types.version()));
    } catch (RuntimeException | Error e) { // from code of the user; admit() will meet it again
      return false;
    }
  }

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
