package io.synod.api.replication;

import io.synod.api.storage.SnapshotContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Set;

/**
 * A state machine that works in a directory, so that its state can be larger than the heap. It
 * needs the storage {@code file} or {@code rocksdb}. {@code DiskStateMachineContract} tests one.
 *
 * <p>The directory is disposable. At each start the node empties it, puts the files of the newest
 * snapshot into it, and applies the later commands again. So the state machine stores no position,
 * needs no write-ahead log, and never has to force a file. Each command still takes effect once.
 *
 * <p>A snapshot consists of {@link #snapshot()}, for what is in the heap, and of files. A snapshot
 * of an ordinary {@link StateMachine} has no files: {@link #restore} can import it.
 *
 * <p>After an I/O error, throw an {@link java.io.UncheckedIOException}, which stops this replica.
 * Never reject the command or return an error as its result: the other replicas apply it. In a
 * query it stops the replica only if its cause is a {@link io.synod.api.storage.StorageException}.
 *
 * <p>The state machine's thread calls these methods, unless they say otherwise.
 */
public interface DiskStateMachine extends StateMachine {
  /** The part of {@link #snapshotFiles} that runs beside later commands. */
  @FunctionalInterface
  interface Remainder {
    /** The files are complete already. */
    Remainder NONE = () -> {};

    /**
     * Completes the files. Called once on another thread, and never at the same time as
     * {@link DiskStateMachine#close}; not at all if that comes first. May take long, but must not
     * wait for the state machine. If it throws, the node keeps its log and tries again later.
     */
    void finish() throws IOException;
  }

  /**
   * Begins to work in this directory. It is empty, or has the files of a snapshot; if there is a
   * snapshot, {@link #restore} follows. To replace the state by that of a peer, the node calls
   * {@link #close} and then this method again. Every exception stops the replica.
   */
  void open(Path directory) throws IOException;

  /**
   * Puts the present state into {@code target}, an empty directory on the same file system: hard
   * links of {@linkplain #isImmutable immutable} files, and copies of the others. It may have
   * subdirectories, but no symbolic links. The node forces the files.
   *
   * <p>It follows {@link #snapshot()} without a command in between. It may do all the work, while
   * this replica applies nothing, or only fix the state and leave the rest to the result. Later
   * commands must not show in the files. If the method throws, the node keeps its log and tries
   * again later.
   */
  Remainder snapshotFiles(Path target) throws IOException;

  /**
   * Checks that the files of a snapshot are a whole database. The node's hashes show only damage
   * that happens after the files were made. So open the database for reading here, and verify the
   * checksums in its new files. Must not change the directory, or use the present state.
   *
   * <p>Called on another thread before a new snapshot replaces the log and the snapshot before it,
   * perhaps also after {@link #close}. Called on the state machine's thread, with no new files,
   * before {@link #open} gets the files of a snapshot; there every exception stops the replica.
   *
   * @param newFiles the files that the snapshot before did not have, named as for
   *     {@link #isImmutable}
   * @throws io.synod.api.storage.StorageException if a file is damaged. The replica stops, and
   *     keeps its snapshot and its log. After any other exception it tries again later
   */
  default void checkSnapshotFiles(Path directory, Set<String> newFiles) throws IOException {}

  /**
   * Whether a file of this name is never written again once it is in a snapshot. It may be deleted,
   * and a new file may get its name. Snapshots and the working directory share such files. Any
   * thread; depends on the name alone.
   *
   * @param file its path within the snapshot, with {@code /} between the parts on every system
   */
  default boolean isImmutable(String file) {
    return false;
  }

  /**
   * Does a few seconds of the work that gives the space of deleted data back, such as a compaction.
   * Must not change what commands and queries see. The node takes a snapshot by itself when the old
   * one keeps many {@linkplain #isImmutable immutable} files that the directory has no more.
   *
   * <p>Called about once a second on another thread, beside all other methods, also during and just
   * after {@link #close}. If it throws, the node logs this and tries again later.
   *
   * @param roomBytes the most that this call may write
   * @param diskIsFull the node refuses writes, so even a small gain is worth the work
   * @return whether more work is ready, for which the node calls again sooner
   */
  default boolean reclaimSpace(long roomBytes, boolean diskIsFull) throws IOException {
    return false;
  }

  /**
   * Releases the directory, once after each successful {@link #open}. Nothing has to be saved.
   * Other threads may still read views of {@link #snapshot()} and {@link #logicalState}; these may
   * fail from now on.
   */
  void close() throws IOException;

  /** By default, nothing of the state is in the heap. */
  @Override
  default SnapshotContent snapshot() {
    return out -> {};
  }

  /** By default, refuses a snapshot with state from the heap, which would be lost. */
  @Override
  default void restore(InputStream snapshot) throws IOException {
    if (snapshot.read() >= 0) {
      throw new IOException("the snapshot has state outside its files: import it in restore()");
    }
  }
}
