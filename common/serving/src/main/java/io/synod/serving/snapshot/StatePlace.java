package io.synod.serving.snapshot;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import io.synod.files.SnapshotCopy;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** What differs between a state in the heap and one on disk. The defaults are for the heap. */
@FunctionalInterface
public interface StatePlace {
  /** The files of a snapshot that has begun. */
  interface Begun {
    /** Completes them, on any thread. Runs code of the user. */
    Ready finish() throws IOException;
  }

  /** The complete files of a snapshot. */
  interface Ready {
    /** Starts the snapshot in this or in a new store of the same kind. Store's thread. */
    SnapshotStore.Sink create(StatePlace target, InstanceId last) throws IOException;
  }

  SnapshotStore store();

  /** Before the first other call of the machine. {@code damaged} may be called at any time. */
  default void start(Consumer<StorageException> damaged) throws IOException {}

  /** Reads all files of the newest snapshot, and fails if one is damaged. */
  default void verify() throws StorageException {}

  /** The same in the background, soon. Any thread. */
  default void suspectDamage() {}

  /** The store has the snapshot that its journal needs: leftovers may go. Store's thread. */
  default void tidy() throws StorageException {}

  /** Prepares the machine for a stored snapshot, and returns what the core must read of it. */
  default InputStream restore(InputStream stored) throws IOException {
    return stored;
  }

  /** The same without the machine. */
  default InputStream withoutFiles(InputStream stored) throws IOException {
    return stored;
  }

  /** In the same step as {@code StateMachine.snapshot()}, on its thread. Runs code of the user. */
  default Begun begin(int level) throws IOException {
    return () -> (target, last) -> target.store().create(last);
  }

  /** The snapshot that has begun is committed, or has failed. */
  default void ended() throws IOException {}

  /** Store's thread. */
  default SnapshotCopy receive(NodeId source, InstanceId last) throws StorageException {
    return SnapshotCopy.into(store().create(last));
  }

  /** The newest snapshot, as a peer would get it. Store's thread. */
  default InputStream openWhole(Consumer<StorageException> damaged) throws StorageException {
    return store().openNewest();
  }

  /** The bytes of that snapshot which the next one can share. */
  default long sharedBytes(InstanceId last) {
    return 0;
  }

  /** The bytes of files that only the newest snapshot still has. Any thread. */
  default long deletedBytes() {
    return 0;
  }

  /** See {@code DiskStateMachine.reclaimSpace}. */
  default boolean reclaimSpace(long roomBytes, boolean diskIsFull) throws IOException {
    return false;
  }

  default Optional<Snapshots.UnfinishedCopy> unfinishedCopy() {
    return Optional.empty();
  }

  /** How much of the memory for the log a copy may use. A state in the heap needs all it has. */
  default long readAheadBytes(long logMemory) {
    return 0;
  }

  /** Ends the work in the background, also if the machine cannot be closed. */
  default void endChecks() {}

  /** Returns false if code of the user still writes files after that time. */
  default boolean close(Duration patience) throws IOException, InterruptedException {
    return true;
  }
}
