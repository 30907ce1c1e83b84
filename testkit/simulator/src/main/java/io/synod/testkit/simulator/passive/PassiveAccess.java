package io.synod.testkit.simulator.passive;

import io.synod.api.model.InstanceId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.ProcessNote;
import io.synod.api.storage.DurableRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One process' access to one passive acceptor, with the behaviour of a thread that uses a store of
 * the acceptor's kind. One operation at a time. If the process stops, its current operation
 * continues, but its result is lost.
 */
public interface PassiveAccess {
  /**
   * Opens the acceptor, at the start and after a lost or refused step. Then calls {@code opened}
   * with the records that the process must know again, or {@code failed}.
   */
  void open(Consumer<List<DurableRecord>> opened, Runnable failed);

  /**
   * Executes a step. Then calls {@code done} with the content of the acceptor, or {@code lost} if
   * it is unknown whether the step was executed.
   */
  void exchange(BlockUpdate update, Consumer<MergedBlocks> done, Runnable lost);

  /** The note of the process, if the kind of store has its own code for it; after an opening. */
  default Optional<ProcessNote> note() {
    return Optional.empty();
  }

  /** See {@link io.synod.api.passive.PassiveAcceptorStore#room}; called after an exchange. */
  default long room(InstanceId held) {
    return Long.MAX_VALUE;
  }
}
