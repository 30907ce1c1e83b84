package io.synod.runtime.node.io;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.EventLog;
import io.synod.api.effect.Snapshots;
import io.synod.api.effect.Timers;
import io.synod.api.format.Feature;
import io.synod.api.model.InstanceId;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.Transport;
import io.synod.callbacks.Watchdog;
import io.synod.node.NoEffects;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.loop.SystemClock;
import io.synod.runtime.node.snapshot.SnapshotThread;
import io.synod.runtime.wiring.NodeEnvironment;
import io.synod.serving.snapshot.StatePlace;
import io.synod.serving.space.DiskSpace;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What the layers get if a store is only inspected: they read it, write nothing and send nothing.
 */
public final class ReadOnlyEnvironment implements NodeEnvironment {
  private final StateMachine machine;
  private final Source source;
  private final SecureRandom random = new SecureRandom();
  private final Watchdog watchdog = new Watchdog("synod-survivor-watch");
  private StatePlace place;
  private SnapshotThread snapshots;

  /** Says where the state is that is read. */
  public interface Source {
    StatePlace of(StateMachine machine, Storage storage) throws StorageException;
  }

  /** {@code source} has the snapshot that is read. */
  public ReadOnlyEnvironment(StateMachine machine, Source source) {
    this.machine = machine;
    this.source = source;
  }

  @Override
  public Clock clock() {
    return new SystemClock();
  }

  @Override
  public Timers timers() {
    return (delayNanos, task) -> () -> {};
  }

  @Override
  public EventLog eventLog() {
    return line -> {};
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public CompareAndSetRegister master(NodeConfig config) {
    return CompareAndSetRegister.NONE;
  }

  @Override
  public StateMachine machine() {
    return machine;
  }

  @Override
  public Effects effects(Storage storage, Transport transport) {
    return new NoEffects();
  }

  @Override
  public Snapshots snapshots(Storage storage) throws StorageException {
    place = source.of(machine, storage);
    snapshots = new SnapshotThread("synod-survivor", place, Optional.empty(),
        DiskSpace.unlimited(storage.identity().node()), watchdog, done -> {});
    snapshots.stored().start();
    return snapshots.stored();
  }

  /** Starts the first snapshot of a new store, with the files of the present state. */
  public SnapshotStore.Sink firstSnapshot(Storage storage, InstanceId last) throws IOException {
    return files().create(SnapshotThread.placeOf(machine, storage), last);
  }

  private StatePlace.Ready files() throws IOException {
    return place.begin(Feature.HIGHEST_LEVEL).finish();
  }

  /**
   * The present state as a backup has it. This adds a snapshot to the store that is read, which
   * must therefore be a temporary copy.
   */
  public InputStream whole(InstanceId last, Supplier<SnapshotContent> state) throws IOException {
    if (place.store().newest().filter(newest -> newest.last().equals(last)).isEmpty()) {
      SnapshotContent content = state.get();
      try (SnapshotStore.Sink sink = files().create(place, last)) {
        content.writeTo(sink.stream());
        sink.commit();
      } finally {
        content.release();
      }
    }
    return place.openWhole(damage -> {}); // the stream throws it, too
  }

  public void close() {
    watchdog.close();
    if (snapshots != null) {
      snapshots.close(Runnable::run);
    }
  }
}
