package io.synod.api.effect;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.storage.ContentHash;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Snapshots as the loop uses them: every call returns at once, other threads do the work, and
 * callbacks run on the loop. A failure of the store stops the node. Writing a snapshot runs code of
 * the user, and delays none of the other calls.
 */
public interface Snapshots {
  /** The newest complete snapshot. */
  Optional<SnapshotInfo> newest();

  /** The bytes of the newest snapshot that the next one writes again: all but immutable files. */
  default long rewrittenBytes() {
    return newest().map(SnapshotInfo::length).orElse(0L);
  }

  /** Whether a new snapshot would free much space, because the state has deleted many files. */
  default boolean keepsDeletedFiles() {
    return false;
  }

  /** Whether the disk of this node is so full that it takes only commands that free space. */
  default boolean isDiskFull() {
    return false;
  }

  /** The log on disk. Each snapshot makes it durable up to its own instance. */
  default LogArchive archive() {
    return LogArchive.NONE;
  }

  /** How many bytes of a snapshot the node may ask for before it has written the earlier ones. */
  default long readAheadBytes() {
    return 0;
  }

  /** The files of the copy that is running, or that was interrupted, also by a restart. */
  default Optional<UnfinishedCopy> unfinishedCopy() {
    return Optional.empty();
  }

  /**
   * The reason why a snapshot of this size must not be written or received now: the disk is too
   * full. Empty if there is space.
   */
  default Optional<String> refusalReason(long bytes) {
    return Optional.empty();
  }

  /**
   * How many bytes of decided values the node may keep in memory now. It takes a snapshot before
   * the log has this size. The answer may change from call to call; the default has no limit.
   */
  default long logMemory() {
    return Long.MAX_VALUE;
  }

  /**
   * How many bytes of decided values since the last snapshot the disk has space for now, so that
   * the next snapshot still fits; 0 if it is short of space already. The default has no limit.
   */
  default long logDiskSpace() {
    return Long.MAX_VALUE;
  }

  /**
   * The part of the space for logs in this process that this node has now, above 0 and up to 1. It
   * is below 1 in a host. {@link #logMemory} and {@link #logDiskSpace} are reduced already.
   */
  default double logShare() {
    return 1;
  }

  /**
   * Fixes the files of a state on disk for the next {@link #write}. Called on the thread of the
   * state machine, in the same step as its {@code snapshot()}. A failure is left to that write.
   *
   * @param level that of the log, which says what a snapshot may contain
   */
  default void captureFiles(int level) {}

  /**
   * Writes a new snapshot, makes it durable, and then makes it the newest. One at a time. Does not
   * release the content.
   */
  void write(InstanceId last, SnapshotContent content, Writing then);

  /**
   * Reads up to {@code maxBytes} at {@code offset} of the snapshot up to {@code last}, to send them
   * to a peer. {@code then} receives null if that snapshot no longer exists.
   */
  void readChunk(InstanceId last, long offset, int maxBytes, Consumer<byte[]> then);

  /**
   * Peers are copying these snapshots, and no others. {@link #readChunk} still finds them when
   * newer ones exist.
   */
  default void keep(Set<InstanceId> copied) {}

  /** Starts to receive the snapshot up to {@code last}; deletes any other partly received one. */
  void beginReceive(InstanceId last, long length);

  /** As {@link #beginReceive(InstanceId, long)}, and names the peer that sends it. */
  default void beginReceive(NodeId source, InstanceId last, long length) {
    beginReceive(last, length);
  }

  /** Frees the disk space of a partly received snapshot, if there is one. */
  default void cancelReceive() {}

  /**
   * Adds the next part, in order. {@code then} receives the offset of the next part, which lies
   * beyond all files that this node has already.
   */
  void receiveChunk(byte[] bytes, Consumer<Long> then);

  /**
   * Makes the received snapshot durable and the newest, then calls {@code then} with true. If the
   * checksum is wrong, deletes the snapshot and calls {@code then} with false.
   */
  void commitReceived(Consumer<Boolean> then);

  /**
   * Gives the newest snapshot to {@code reader} before it returns. Called on the thread of the
   * state machine, because a state on disk is opened with the files of the snapshot.
   */
  void restoreLatest(Reader reader);

  /**
   * As {@link #restoreLatest}, but leaves the state machine alone. This is the only call that
   * blocks the loop; the node is then starting, and reads only the first bytes.
   */
  default void readLatest(Reader reader) {
    restoreLatest(reader);
  }

  /**
   * As {@link #restoreLatest}, for a snapshot that was received. If {@code reader} throws, the
   * snapshot is deleted, so that the next start uses the one before.
   */
  default void restoreReceived(Reader reader) {
    restoreLatest(reader);
  }

  /**
   * Computes the SHA-256 hash of the content, and calls one of the two functions: with its
   * hexadecimal digits, or with what the content has thrown. Several may run at a time, also beside
   * a snapshot. Does not release the content. The default is for environments without threads: it
   * does all this before it returns.
   */
  default void hash(SnapshotContent content, Consumer<String> then, Consumer<Throwable> failed) {
    String hash;
    try {
      hash = ContentHash.of(content);
    } catch (IOException | RuntimeException e) {
      failed.accept(e);
      return;
    }
    then.accept(hash);
  }

  /**
   * So many bytes of that peer's snapshot are here, also as files of this node's own snapshot. The
   * next copy uses or deletes them.
   */
  record UnfinishedCopy(NodeId source, InstanceId last, long bytes) {}

  /** Receives the result of writing a snapshot; one of its methods is called, once. */
  interface Writing {
    /** Ignores the result. */
    Writing NOBODY = new Writing() {
      @Override
      public void written(SnapshotInfo info) {}

      @Override
      public void failed(String why, Throwable cause) {}
    };

    /** The snapshot is complete. */
    void written(SnapshotInfo info);

    /**
     * The content could not be written. The partial snapshot is deleted, and the newest snapshot is
     * still the one before.
     *
     * @param why one sentence for the log
     */
    void failed(String why, Throwable cause);
  }

  /** Reads a whole snapshot. */
  interface Reader {
    /** Called once with the content, from its first byte. */
    void read(InputStream content) throws IOException;
  }
}
