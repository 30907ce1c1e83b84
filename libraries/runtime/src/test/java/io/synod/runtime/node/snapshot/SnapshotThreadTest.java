package io.synod.runtime.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.callbacks.Watchdog;
import io.synod.serving.LoopTask;
import io.synod.serving.snapshot.StatePlace;
import io.synod.serving.space.DiskSpace;
import io.synod.storage.memory.MemoryStoragePlugin;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A snapshot of a peer replaces its own one only when it has been restored. */
class SnapshotThreadTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final InstanceId OWN = InstanceId.of(1);
  private static final InstanceId RECEIVED = InstanceId.of(10);

  private final LinkedBlockingQueue<LoopTask> loop = new LinkedBlockingQueue<>();

  private static SnapshotStore storeWithASnapshot() throws Exception {
    Storage storage = new MemoryStoragePlugin().open(
        Path.of("unused"), "c", N1, new Incarnation(5), Settings.DEFAULTS);
    try (SnapshotStore.Sink sink = storage.snapshots().create(OWN)) {
      sink.stream().write(1);
      sink.commit();
    }
    return storage.snapshots();
  }

  private SnapshotThread received(SnapshotStore store) throws Exception {
    SnapshotThread snapshots =
        new SnapshotThread("n1", () -> store, Optional.empty(),
              DiskSpace.unlimited(N1), null, loop::add);
    snapshots.stored().beginReceive(RECEIVED, 1);
    snapshots.stored().receiveChunk(new byte[] {2}, reached -> {});
    snapshots.stored().commitReceived(ok -> assertThat(ok).isTrue());
    for (int i = 0; i < 3; i++) {
      loop.take().run();
    }
    return snapshots;
  }

  @Test
  void aSnapshotThatCannotBeRestoredIsDeleted() throws Exception {
    SnapshotStore store = storeWithASnapshot();
    SnapshotThread snapshots = received(store);
    assertThatThrownBy(() -> snapshots.stored().restoreReceived(content -> {
      throw new IllegalStateException("not what it should be");
    })).hasMessage("not what it should be");
    assertThat(store.newest().orElseThrow().last()).isEqualTo(OWN);
    assertThat(snapshots.close(Runnable::run)).isTrue();
  }

  @Test
  void aRestoredSnapshotReplacesThePreviousOne() throws Exception {
    SnapshotStore store = storeWithASnapshot();
    SnapshotThread snapshots = received(store);
    snapshots.stored().restoreReceived(content -> assertThat(content.read()).isEqualTo(2));
    assertThat(snapshots.close(Runnable::run)).isTrue();
    assertThat(store.newest().orElseThrow().last()).isEqualTo(RECEIVED);
    assertThat(store.openNewest().read()).isEqualTo(2);
    store.delete(RECEIVED);
    assertThat(store.newest()).isEmpty();
  }

  @Test
  void aCancelledSnapshotIsDiscarded() throws Exception {
    SnapshotStore store = storeWithASnapshot();
    SnapshotThread snapshots = new SnapshotThread(
        "n1", () -> store, Optional.empty(), DiskSpace.unlimited(N1), null, loop::add);
    snapshots.stored().beginReceive(RECEIVED, 0);
    snapshots.stored().cancelReceive();
    snapshots.stored().commitReceived(ok -> assertThat(ok).isFalse());
    for (int i = 0; i < 3; i++) {
      loop.take().run();
    }
    assertThat(snapshots.close(Runnable::run)).isTrue();
  }

  /** Nodes with equal heaps take their snapshots at the same instances. */
  @Test
  void aCopyGivesWayToTheOwnSnapshotOfTheSameInstance() throws Exception {
    SnapshotStore store = storeWithASnapshot();
    try (Watchdog watchdog = new Watchdog("watch")) {
      SnapshotThread snapshots =
          new SnapshotThread("n1", () -> store, Optional.empty(),
              DiskSpace.unlimited(N1), watchdog, loop::add);
      snapshots.stored().beginReceive(RECEIVED, 1);
      snapshots.stored().write(RECEIVED, out -> out.write(3), Snapshots.Writing.NOBODY);
      snapshots.stored().receiveChunk(new byte[] {2}, reached -> assertThat(reached).isOne());
      snapshots.stored().commitReceived(ok -> assertThat(ok).isFalse());
      for (int i = 0; i < 4; i++) {
        loop.take().run();
      }
      assertThat(snapshots.close(Runnable::run)).isTrue();
    }
    assertThat(store.openNewest().read()).isEqualTo(3);
  }

  @Test
  void theBytesOfASnapshotNeverChange() throws Exception {
    SnapshotStore store = storeWithASnapshot();
    try (Watchdog watchdog = new Watchdog("watch")) {
      SnapshotThread snapshots =
          new SnapshotThread("n1", () -> store, Optional.empty(),
              DiskSpace.unlimited(N1), watchdog, loop::add);
      snapshots.stored().write(OWN, out -> out.write(2), Snapshots.Writing.NOBODY);
      loop.take().run();
      assertThat(snapshots.close(Runnable::run)).isTrue();
    }
    assertThat(store.openNewest().read()).isEqualTo(1);
  }

  @Test
  void whatAFailedSnapshotHasWrittenIsDeleted() throws Exception {
    SnapshotStore store = storeWithASnapshot();
    List<String> calls = new CopyOnWriteArrayList<>();
    StatePlace place = new StatePlace() {
      @Override
      public SnapshotStore store() {
        return store;
      }

      @Override
      public Begun begin(int level) {
        throw new IllegalStateException("half done");
      }

      @Override
      public void ended() {
        calls.add("deleted");
      }
    };
    try (Watchdog watchdog = new Watchdog("watch")) {
      SnapshotThread snapshots = new SnapshotThread(
          "n1", place, Optional.empty(), DiskSpace.unlimited(N1), watchdog, loop::add);
      snapshots.stored().write(RECEIVED, out -> {}, new Snapshots.Writing() {
        @Override
        public void written(SnapshotInfo info) {}

        @Override
        public void failed(String why, Throwable cause) {
          calls.add(why);
        }
      });
      loop.take().run();
      assertThat(snapshots.close(Runnable::run)).isTrue();
    }
    assertThat(String.join("; ", calls)).matches("deleted; snapshotFiles.*half done.*");
  }

  @Test
  void aSourceChecksItsFilesWhenACopyBeginsAgain() throws Exception {
    SnapshotStore store = storeWithASnapshot();
    AtomicInteger checks = new AtomicInteger();
    SnapshotThread snapshots = new SnapshotThread("n1", new StatePlace() {
      @Override
      public SnapshotStore store() {
        return store;
      }

      @Override
      public void suspectDamage() {
        checks.incrementAndGet();
      }
    }, Optional.empty(), DiskSpace.unlimited(N1), null, loop::add);
    snapshots.stored().readChunk(OWN, 0, 1, bytes -> {});
    snapshots.stored().readChunk(OWN, 1, 1, bytes -> {});
    assertThat(checks).hasValue(0);
    snapshots.stored().readChunk(OWN, 0, 1, bytes -> {});
    assertThat(checks).hasValue(1);
    assertThat(snapshots.close(Runnable::run)).isTrue();
  }
}
