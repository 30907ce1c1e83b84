package io.synod.testkit.simulator.host;

import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Journal.SyncListener;
import io.synod.api.storage.StorageException;
import io.synod.host.journal.SharedJournal;
import io.synod.host.journal.Step;
import io.synod.testkit.simulator.disk.SimulatedJournal;
import java.util.Optional;
import java.util.function.LongConsumer;

/** The shared journal of one start of a host, and its collector. */
final class HostStorage {
  private static final long OWN = 0;

  /** More than a checkpoint and the tombstones of a run. */
  private static final long SLACK = 16 << 10;

  private final HostWorld world;
  private final RunningHost host;
  private final HostDisk disk;
  private final SharedJournal shared;
  private boolean collecting;

  HostStorage(HostWorld world, RunningHost host, HostDisk disk) throws StorageException {
    this.world = world;
    this.host = host;
    this.disk = disk;
    this.shared = SharedJournal.recover(
        world.alteration.mainJournal(new SimulatedJournal(disk.main(), host::crashPoint)),
        world.alteration.coldJournal(new SimulatedJournal(disk.cold(), host::crashPoint)),
        world.journalLimits);
  }

  /** The journal of the host itself. */
  Journal own() throws StorageException {
    return view(OWN, disk.own());
  }

  Journal view(long number, PrivateJournal expected) throws StorageException {
    Journal watched = expected.watch(
        shared.view(number), "owner " + number + " at " + host.name(), world.findings);
    return new ForwardingJournal(watched) {
      @Override
      public void sync(SyncListener listener) {
        inner.sync(whenForced(listener::durable));
        collectIfDue();
      }
    };
  }

  /** Whatever fails to be forced stops the whole host. */
  private Journal.SyncListener whenForced(LongConsumer then) {
    return new Journal.SyncListener() {
      @Override
      public void durable(long position) {
        host.guarded(() -> then.accept(position));
      }

      @Override
      public void failed(StorageException cause) {
        host.forceFailed();
      }
    };
  }

  void erase(long number, Runnable then) {
    inBackground(() -> {
      host.housekeeping();
      shared.remove(number);
      shared.sync(whenForced(position -> {
        host.crashPoint();
        disk.replicas().remove(number);
        host.crashPoint();
        then.run();
        collectIfDue();
      }));
    });
  }

  /** Forces the records of a replica that has stopped, so that it can start again. */
  void reload(long number, Runnable then) {
    inBackground(() -> run(
        shared.needsReload(number) ? Optional.of(shared.reload(number)) : Optional.empty(), then));
  }

  private void collectIfDue() {
    if (!collecting && shared.isCollectionDue() && world.alteration.collects()) {
      collecting = true;
      inBackground(() -> {
        host.housekeeping();
        run(shared.collect(), () -> collecting = false);
      });
    }
  }

  private void run(Optional<Step> next, Runnable then) throws StorageException {
    if (next.isEmpty()) {
      then.run();
      collectIfDue();
      return;
    }
    Step step = next.get();
    step.work();
    step.force(whenForced(position -> inBackground(() -> run(step.next(), then))));
  }

  private void inBackground(RunningHost.Task task) {
    world.simulator.after(disk.main().background(0), () -> host.guarded(task));
  }

  /** When the host is idle, garbage must not have piled up. */
  void checkBounds() {
    SharedJournal.Limits limits = world.journalLimits;
    long live = shared.keptBytes(OWN)
        + disk.replicas().keySet().stream().mapToLong(shared::keptBytes).sum();
    long main = disk.main().journalBytes();
    long cold = disk.cold().journalBytes();
    if (main > limits.collectAbove() + limits.span() + SLACK
        || cold > 2 * live + limits.span() + SLACK) {
      world.findings.violated("JournalsBounded", host.name() + " needs " + live
          + " bytes of records, and collects above " + limits.collectAbove(),
          "its main journal has " + main + " bytes, and its cold one " + cold);
    }
  }
}
