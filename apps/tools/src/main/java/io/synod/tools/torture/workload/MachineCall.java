package io.synod.tools.torture.workload;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import java.util.Optional;

/** What a client asked a user's state machine, and the answer. Times are in nanoseconds. */
sealed interface MachineCall {
  long invoked();

  long returned();

  /** The instance that decided the command, or whose state the answer shows, if it is known. */
  Optional<InstanceId> instance();

  /** A command, whatever became of it. */
  record Command(byte[] command, long invoked, long returned, Outcome outcome)
      implements MachineCall {
    @Override
    public Optional<InstanceId> instance() {
      if (outcome instanceof Outcome.Applied applied) {
        return Optional.of(applied.instance());
      }
      return outcome instanceof Outcome.ResultDropped dropped
          ? Optional.of(dropped.instance()) : Optional.empty();
    }
  }

  /** A query that was answered. */
  record Query(byte[] query, ReadMode mode, long invoked, long returned, InstanceId index,
      byte[] result) implements MachineCall {
    @Override
    public Optional<InstanceId> instance() {
      return Optional.of(index);
    }
  }
}
