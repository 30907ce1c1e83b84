package io.synod.testkit.simulator.passive;

import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors.Fate;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Access to a disk, where the process writes to its own area, or to a database, in one transaction.
 */
final class StoredAccess implements PassiveAccess {
  private final SimulatedPassiveAcceptors passives;
  private final NodeId process;
  private final NodeId id;
  private final BooleanSupplier gone;
  private final PassiveAcceptorMutation tamper;
  private long opening;

  /**
   * The access of that process to that acceptor.
   *
   * @param gone whether the process has stopped, or does not use the acceptor any more
   */
  StoredAccess(
      SimulatedPassiveAcceptors passives, NodeId process, NodeId id, BooleanSupplier gone,
      PassiveAcceptorMutation tamper) {
    this.passives = passives;
    this.process = process;
    this.id = id;
    this.gone = gone;
    this.tamper = tamper;
  }

  @Override
  public void open(Consumer<List<DurableRecord>> opened, Runnable failed) {
    if (passives.reaches(process, id)) {
      opening = passives.open(process, id);
      opened.accept(passives.own(process, id));
    } else {
      failed.run();
    }
  }

  @Override
  public void exchange(BlockUpdate update, Consumer<MergedBlocks> done, Runnable lost) {
    Fate fate = passives.reaches(process, id) ? passives.fate() : Fate.NOTHING_WRITTEN;
    MergedBlocks early = tamper.readsFirst() ? passives.others(process, id, update.votesFrom())
        : null;
    passives.later(() -> write(update, fate, merged -> passives.later(() -> {
      if (fate == Fate.DONE && passives.reaches(process, id)) {
        done.accept(read(update, merged, early));
      } else {
        lost.run();
      }
    })));
  }

  private void write(BlockUpdate update, Fate fate, Consumer<MergedBlocks> written) {
    if (!passives.isOpen(process, id, opening)) {
      return;
    }
    boolean stopped = gone.getAsBoolean();
    // The process stopped while it was writing: all, part or nothing may have been written.
    Fate left = stopped && passives.isWrittenAfterCrash() ? Fate.PARTLY_WRITTEN : fate;
    MergedBlocks swapped = null;
    if (passives.atomic()) {
      swapped = passives.swap(process, id, update, left);
    } else {
      passives.write(process, id, update.records(), left);
    }
    if (!stopped) {
      written.accept(swapped);
    }
  }

  private MergedBlocks read(BlockUpdate update, MergedBlocks swapped, MergedBlocks early) {
    return passives.atomic() ? swapped
        : tamper.readsFirst() ? early : passives.others(process, id, update.votesFrom());
  }
}
