package io.synod.testkit.simulator.passive;

import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.storage.DurableRecord;
import io.synod.passive.sharedstorage.LockRecord;
import io.synod.passive.sharedstorage.LockTimings;
import io.synod.passive.sharedstorage.SharedBlock;
import io.synod.passive.sharedstorage.SharedStorageAcceptor;
import io.synod.passive.sharedstorage.StorageOperation;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors.Fate;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Access to shared storage, whose steps are made under a lease. Writes take effect within the bound
 * that the lease relies on, sometimes only just; answers may take longer than the bound. The
 * process' clock has its own rate, within the bound of the drift.
 */
final class SharedStorageAccess implements PassiveAccess {
  private final SimulatedPassiveAcceptors passives;
  private final NodeId process;
  private final NodeId id;
  private final BooleanSupplier gone;
  private final SimulatedSharedStorage memory;
  private final LockTimings times;
  private final double rate;
  private SharedStorageAcceptor steps;
  private boolean open;
  private SimulatedSharedStorage.Log taken;
  private long end;
  private Consumer<MergedBlocks> done;
  private Runnable lost;

  /**
   * The access of that process to that acceptor.
   *
   * @param gone whether the process has stopped, or does not use the acceptor any more
   */
  SharedStorageAccess(
      SimulatedPassiveAcceptors passives, NodeId process, NodeId id, BooleanSupplier gone,
      PassiveAcceptorMutation tamper) {
    this.passives = passives;
    this.process = process;
    this.id = id;
    this.gone = gone;
    this.memory = passives.memory(id);
    this.times = tamper.times().apply(passives.lockTimings());
    this.rate = passives.clockRate();
  }

  /**
   * After a restart or a failure, the process takes the area over before it relies on the content.
   * After a refused step the store is still open, and keeps its lease.
   */
  @Override
  public void open(Consumer<List<DurableRecord>> opened, Runnable failed) {
    if (!passives.reaches(process, id)) {
      open = false;
      failed.run();
      return;
    }
    if (open) {
      opened.accept(own());
      return;
    }
    open = true;
    steps = new SharedStorageAcceptor(process, memory.newRun(), times);
    if (memory.meets(process)) {
      opened.accept(own());
      return;
    }
    steps.take();
    moves(merged -> opened.accept(own()), failed);
  }

  private List<DurableRecord> own() {
    return SharedBlock.of(memory.log().records()).own();
  }

  @Override
  public void exchange(BlockUpdate update, Consumer<MergedBlocks> whenDone, Runnable whenLost) {
    steps.begin(update);
    moves(whenDone, whenLost);
  }

  private void moves(Consumer<MergedBlocks> whenDone, Runnable whenLost) {
    done = whenDone;
    lost = whenLost;
    end = clock() + times.timeLimit();
    move();
  }

  private long clock() {
    return (long) (passives.simulator().now() * rate);
  }

  private void move() {
    long now = clock();
    StorageOperation operation = steps.next(now);
    if (operation instanceof StorageOperation.Done all) {
      done.accept(all.merged());
    } else if (now > end || !passives.reaches(process, id)) {
      fail();
    } else if (operation instanceof StorageOperation.Pause pause) {
      passives.simulator().after(1 + (long) (pause.nanos() / rate), this::goOn);
    } else if (operation instanceof StorageOperation.ReadLocked) {
      take(steps.writableUntil(now));
    } else if (operation instanceof StorageOperation.Write write) {
      write(write.records());
    } else if (operation instanceof StorageOperation.ReadUnlocked readUnlocked) {
      read(() -> memory.view(readUnlocked.votesFrom()), steps::looked);
    } else if (operation instanceof StorageOperation.ReadDurable) {
      read(() -> SharedBlock.of(memory.log().records()), steps::found);
    } else {
      makeOfRecord(operation, now);
    }
  }

  private void goOn() {
    if (!gone.getAsBoolean()) {
      move();
    }
  }

  private void fail() {
    open = false;
    steps.failed();
    lost.run();
  }

  private void makeOfRecord(StorageOperation operation, long asked) {
    if (operation instanceof StorageOperation.ReadLock) {
      read(memory::lease, record -> steps.foundLease(record, asked, clock()));
    } else if (operation instanceof StorageOperation.ReadLockRequest) {
      read(memory::lockRequest, steps::lockRequestRead);
    } else if (operation instanceof StorageOperation.WriteLock lease) {
      change(fate -> record(memory::lease, lease.record(), fate), () -> {
        steps.wroteLease(clock());
        move();
      });
    } else if (operation instanceof StorageOperation.WriteLockRequest lockRequest) {
      change(fate -> record(memory::lockRequest, lockRequest.record(), fate), () -> {
        steps.lockRequestWritten(clock());
        move();
      });
    }
  }

  private void record(Consumer<LockRecord> place, LockRecord record, Fate fate) {
    if (fate != Fate.NOTHING_WRITTEN) {
      place.accept(fate == Fate.PARTLY_WRITTEN
          ? LockRecord.unreadable(record.run() << Integer.SIZE | record.number()) : record);
    }
  }

  /** Writes the whole content again; others see it as soon as the header is written. */
  private void take(long deadline) {
    passives.later(() -> {
      List<DurableRecord> found = memory.log().records();
      passives.later(() -> begin(found, deadline));
    });
  }

  private void begin(List<DurableRecord> found, long deadline) {
    if (gone.getAsBoolean()) {
      return;
    }
    if (clock() > deadline) {
      fail();
      return;
    }
    SimulatedSharedStorage.Log log = new SimulatedSharedStorage.Log(
        passives.isPutTogether() ? SharedBlock.of(found).own() : found);
    change(
        fate -> {
          if (fate != Fate.NOTHING_WRITTEN && fate != Fate.PARTLY_WRITTEN) {
            memory.log(log);
          }
        },
        () -> {
          taken = log;
          steps.took(SharedBlock.of(found), clock());
          move();
        });
  }

  private void write(List<DurableRecord> records) {
    SimulatedSharedStorage.Log log = taken;
    change(
        fate -> passives.part(records, fate).forEach(log::add),
        () -> {
          if (steps.wrote(clock())) {
            move();
          } else {
            fail();
          }
        });
  }

  private <T> void read(Supplier<T> there, Consumer<T> known) {
    boolean fails = passives.fate() != Fate.DONE;
    passives.later(() -> {
      T found = there.get();
      passives.later(() -> ended(fails, () -> {
        known.accept(found);
        move();
      }));
    });
  }

  /** The change takes effect within the bound; the answer may come later. */
  private void change(Consumer<Fate> effect, Runnable known) {
    Fate fate = passives.fate();
    passives.simulator().after(passives.writing(), () -> {
      if (!gone.getAsBoolean() || passives.isWrittenAfterCrash()) {
        effect.accept(fate);
      }
      passives.later(() -> ended(fate != Fate.DONE, known));
    });
  }

  private void ended(boolean fails, Runnable known) {
    if (gone.getAsBoolean()) {
      return;
    }
    if (fails || !passives.reaches(process, id)) {
      fail();
    } else {
      known.run();
    }
  }
}
