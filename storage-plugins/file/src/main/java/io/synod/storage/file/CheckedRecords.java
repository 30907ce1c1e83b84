package io.synod.storage.file;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.OsDisk;
import io.synod.files.StoreGuard;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32C;

/**
 * Stands between Synod and the {@link RecordStore} of a plugin: it adds and checks the checksums,
 * and makes one call at a time. Any thread.
 */
final class CheckedRecords {
  private static final SafeLog LOG = SafeLog.of(CheckedRecords.class);
  private static final int KIND_AT = Integer.BYTES;
  private static final int HEADER = KIND_AT + 1;
  private static final byte PLAIN = 0;
  private static final byte CHECKPOINT = 1;
  /** A reader may wait for an fsync at each turn, and the writer waits for the whole turn. */
  private static final int BYTES_PER_TURN = 256 << 10;

  /** An intact record. */
  record Entry(long position, boolean checkpoint, ByteBuffer bytes) {}

  private final Path directory;
  private final int salt;
  private final RecordStore store;
  /** Fair, so that a busy writer does not starve the readers. */
  private final Lock turn = new ReentrantLock(true);
  private boolean closed;

  private CheckedRecords(Path directory, StoreIdentity identity, RecordStore store) {
    this.directory = directory;
    this.salt = Frames.salt(identity);
    this.store = store;
  }

  static CheckedRecords open(Path directory, StoreIdentity identity, Callable<RecordStore> opener)
      throws StorageException {
    Disk disk = OsDisk.ownerOnly();
    try {
      // A killed process may have written records without an fsync; a replay makes them count.
      forceTree(disk, disk.created(directory));
    } catch (IOException e) {
      throw FileErrorMessages.unwritable(directory, e);
    }
    CheckedRecords records;
    try {
      records = new CheckedRecords(directory, identity, opener.call());
    } catch (Exception e) {
      throw unreadable(directory, e);
    }
    try {
      disk.forceDirectory(directory);
    } catch (IOException e) {
      records.close();
      throw FileErrorMessages.unwritable(directory, e);
    }
    StoreGuard.of(directory).ifPresent(guard -> guard.watch(directory, records::refuseLoss));
    return records;
  }

  private static void forceTree(Disk disk, Path directory) throws IOException {
    for (Path entry : Disk.list(directory)) {
      if (Files.isDirectory(entry)) {
        forceTree(disk, entry);
      } else if (Files.isRegularFile(entry)) {
        disk.force(entry);
      }
    }
    disk.forceDirectory(directory);
  }

  /**
   * Fails if the plugin's directory is gone. Otherwise the guard would put back the other files,
   * and report that all is well.
   */
  private boolean refuseLoss() throws IOException {
    if (Files.notExists(directory)) {
      throw new IOException("only its plugin knows its files");
    }
    return false;
  }

  Path directory() {
    return directory;
  }

  /** The bytes to store for a record; the parts do not change. */
  byte[] encode(long position, List<ByteBuffer> parts, boolean checkpoint) {
    byte[] stored = new byte[HEADER + Journal.length(parts)];
    ByteBuffer out = littleEndian(stored);
    out.putInt(0).put(checkpoint ? CHECKPOINT : PLAIN);
    parts.forEach(part -> out.put(part.duplicate()));
    out.putInt(0, checksum(position, stored));
    return stored;
  }

  private Entry decode(long position, byte[] stored) throws StorageException {
    if (stored.length < HEADER || littleEndian(stored).getInt() != checksum(position, stored)) {
      throw damaged("record " + position + " has a wrong checksum");
    }
    return new Entry(position, stored[KIND_AT] == CHECKPOINT,
        ByteBuffer.wrap(stored, HEADER, stored.length - HEADER).slice());
  }

  /** Also refuses an intact record of another position, or of another store. */
  private int checksum(long position, byte[] stored) {
    CRC32C crc = new CRC32C();
    crc.update(littleEndian(new byte[Long.BYTES]).putLong(0, position));
    crc.update(stored, KIND_AT, stored.length - KIND_AT);
    return (int) crc.getValue() ^ salt;
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** The record at that position, if the store has one. */
  Optional<Entry> find(long position) throws StorageException {
    Optional<byte[]> stored;
    try {
      stored = call(() -> store.read(position));
    } catch (Exception e) {
      throw unreadable(directory, e);
    }
    return stored.isEmpty() ? Optional.empty() : Optional.of(decode(position, stored.get()));
  }

  /** Visits records that must exist. The visitor runs between turns, because it may append. */
  void visit(PrimitiveIterator.OfLong positions, Journal.Visitor visitor) throws StorageException {
    while (positions.hasNext()) {
      for (Entry entry : nextOf(positions)) {
        visitor.record(entry.position(), entry.bytes());
      }
    }
  }

  private List<Entry> nextOf(PrimitiveIterator.OfLong positions) throws StorageException {
    List<Entry> entries = new ArrayList<>();
    turn.lock();
    try {
      for (long bytes = 0; bytes < BYTES_PER_TURN && positions.hasNext(); ) {
        long position = positions.nextLong();
        Entry entry = find(position)
            .orElseThrow(() -> damaged("record " + position + " is missing"));
        entries.add(entry);
        bytes += HEADER + entry.bytes().remaining();
      }
    } finally {
      turn.unlock();
    }
    return entries;
  }

  /** The records come from {@link #encode}, and are durable on return. */
  void append(long first, List<byte[]> records) throws IOException {
    change(() -> store.append(first, records));
  }

  /** Checks the result, because a mistake would show only at a start, or when the disk is full. */
  void deleteBefore(long position) throws IOException {
    change(() -> {
      store.deleteBefore(position);
      if (store.read(position).isEmpty() || position > 1 && store.read(position - 1).isPresent()) {
        throw new IllegalStateException("a bug in " + store.getClass().getName() + ": deleteBefore("
            + position + ") must keep that record, and delete those before it");
      }
    });
  }

  private interface Change {
    void run() throws Exception;
  }

  private void change(Change change) throws IOException {
    try {
      call(() -> {
        change.run();
        return null;
      });
    } catch (Exception e) {
      throw new IOException(e.toString(), e);
    }
  }

  private <T> T call(Callable<T> method) throws Exception {
    turn.lock();
    try {
      if (closed) { // native code could crash the process
        throw new StorageException("the journal in " + directory + " is closed");
      }
      return method.call();
    } finally {
      turn.unlock();
    }
  }

  StorageException damaged(String what) {
    return FileErrorMessages.of(directory, what, null);
  }

  /** Only the plugin's own text tells damage from other causes. */
  private static StorageException unreadable(Path directory, Exception cause) {
    return cause instanceof StorageException known ? known : new StorageException(directory
        + " cannot be read (" + cause + "): check the disk and the permissions. If its files are"
        + " damaged, keep them, and see 'Damaged files' in docs/repair.md", cause);
  }

  /** Idempotent. */
  void close() {
    turn.lock();
    try {
      if (!closed) {
        closed = true;
        store.close();
      }
    } catch (Exception e) {
      LOG.info("cannot close {}; nothing that was acknowledged is lost: {}",
          directory, e.toString());
    } finally {
      turn.unlock();
    }
  }
}
