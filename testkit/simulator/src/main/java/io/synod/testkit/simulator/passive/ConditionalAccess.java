package io.synod.testkit.simulator.passive;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.ConditionalAcceptor;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.passive.ProcessNote;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors.Fate;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Access to an acceptor in a bucket, with the code that real processes use. */
final class ConditionalAccess implements PassiveAccess {
  private final SimulatedPassiveAcceptors passives;
  private final NodeId process;
  private final NodeId id;
  private final BooleanSupplier gone;
  private PassiveAcceptorStore acceptor;

  /**
   * The access of that process to that acceptor.
   *
   * @param gone whether the process has stopped, or does not use the acceptor any more
   */
  ConditionalAccess(
      SimulatedPassiveAcceptors passives, NodeId process, NodeId id, BooleanSupplier gone) {
    this.passives = passives;
    this.process = process;
    this.id = id;
    this.gone = gone;
  }

  @Override
  public void open(Consumer<List<DurableRecord>> opened, Runnable failed) {
    if (!passives.reaches(process, id)) {
      failed.run();
      return;
    }
    try {
      acceptor = ConditionalAcceptor.open(passives.objects(id),
          new PassiveClient("simulated", process, id, passives.store(id)), passives.codec());
      opened.accept(acceptor.own());
    } catch (StorageException e) {
      throw new IllegalStateException("no other process uses this bucket", e);
    }
  }

  /** An interrupted request may take effect after the acceptor has been opened again. */
  @Override
  public void exchange(BlockUpdate update, Consumer<MergedBlocks> done, Runnable lost) {
    PassiveAcceptorStore opened = acceptor;
    Fate fate = passives.reaches(process, id) ? passives.fate() : Fate.NOTHING_WRITTEN;
    passives.later(() -> {
      boolean stopped = gone.getAsBoolean();
      boolean arrives = fate == Fate.DONE || fate == Fate.NOT_READ;
      Optional<MergedBlocks> merged = arrives && (!stopped || passives.isWrittenAfterCrash())
          ? step(opened, update) : Optional.empty();
      if (!stopped) {
        passives.later(() -> {
          if (fate == Fate.DONE && merged.isPresent() && passives.reaches(process, id)) {
            done.accept(merged.get());
          } else {
            lost.run();
          }
        });
      }
    });
  }

  @Override
  public Optional<ProcessNote> note() {
    return acceptor.note();
  }

  @Override
  public long room(InstanceId held) {
    return acceptor == null ? passives.objects(id).maxBytes() / 2 : acceptor.room(held);
  }

  /**
   * Empty if a later run of the process has opened the acceptor. Also if a new leader does not know
   * yet what is decided, and the values that it read have no space beside the votes that are there:
   * it tries again, and the oracles for progress check that this ends.
   */
  private static Optional<MergedBlocks> step(PassiveAcceptorStore opened, BlockUpdate update) {
    try {
      return Optional.of(opened.writeThenRead(update));
    } catch (StorageException e) {
      return Optional.empty();
    }
  }
}
