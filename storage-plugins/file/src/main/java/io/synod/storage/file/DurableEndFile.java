package io.synod.storage.file;

import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Records which part of the journal must be found after a restart, in two slots written in turn so
 * that one is always intact. The journal's thread updates the file after each force of the journal.
 * The file itself is forced only when segments are added or removed.
 */
public final class DurableEndFile implements Closeable {
  private static final long MAGIC = 0x313044_4e454e5953L;
  private static final int SLOT_BYTES = 48;
  private static final int CHECKSUM_AT = 40;
  /** The slots are in different blocks, so that one torn write cannot damage both. */
  private static final int SLOT_DISTANCE = 4096;

  /**
   * The content of a slot.
   *
   * @param durable the journal was forced up to this position
   * @param oldest the first position of the oldest segment that must exist
   * @param newest the first position of the newest segment that must exist; 0: none yet
   */
  record Slot(long sequence, long durable, long oldest, long newest) {
    static final Slot EMPTY = new Slot(0, 0, 1, 0);

    Slot durable(long position) {
      return new Slot(sequence, position, oldest, newest);
    }

    Slot oldest(long first) {
      return new Slot(sequence, durable, first, newest);
    }

    Slot newest(long first) {
      return new Slot(sequence, durable, oldest, first);
    }
  }

  private final DiskFile file;
  private final int salt;
  private final ByteBuffer buffer = Frames.buffer(SLOT_BYTES);
  private final CRC32C crc = new CRC32C();
  /** The journal's thread writes it, the loop reads it. */
  private volatile Slot current;

  private DurableEndFile(DiskFile file, StoreIdentity identity, Slot current) {
    this.file = file;
    this.salt = Frames.salt(identity);
    this.current = current;
  }

  /** Creates the file of a new store; the caller must force the directory. */
  static void create(Disk disk, StoreFiles files, StoreIdentity identity) throws IOException {
    try (DiskFile file = disk.create(files.durableEnd())) {
      file.write(ByteBuffer.allocate(2 * SLOT_DISTANCE), 0);
      DurableEndFile end = new DurableEndFile(file, identity, Slot.EMPTY);
      end.write(Slot.EMPTY);
      end.write(Slot.EMPTY);
      file.force(true);
    }
  }

  static DurableEndFile open(Disk disk, StoreFiles files, StoreIdentity identity)
      throws StorageException {
    Path path = files.durableEnd();
    refuseMissing(path);
    try {
      DiskFile file = disk.map(path);
      try {
        return new DurableEndFile(file, identity, newestSlot(file, path, Frames.salt(identity)));
      } catch (IOException e) {
        file.close();
        throw e;
      }
    } catch (StorageException e) {
      throw e;
    } catch (IOException e) {
      throw FileErrorMessages.unreadable(path, e);
    }
  }

  /** The current slot, read without opening the file for writing. */
  static Slot peek(Disk disk, StoreFiles files, StoreIdentity identity)
      throws StorageException {
    Path path = files.durableEnd();
    refuseMissing(path);
    try (DiskFile file = disk.read(path)) {
      return newestSlot(file, path, Frames.salt(identity));
    } catch (StorageException e) {
      throw e;
    } catch (IOException e) {
      throw FileErrorMessages.unreadable(path, e);
    }
  }

  private static void refuseMissing(Path path) throws StorageException {
    if (!Files.exists(path)) {
      throw FileErrorMessages.missing(path, "it says how far the journal must reach");
    }
  }

  private static Slot newestSlot(DiskFile file, Path path, int salt) throws IOException {
    Slot first = readSlot(file, 0, salt);
    Slot second = readSlot(file, SLOT_DISTANCE, salt);
    if (first == null && second == null) {
      throw FileErrorMessages.at(path, 0, "neither of its two copies has a right checksum");
    }
    if (first == null || second == null) {
      return first == null ? second : first;
    }
    return first.sequence > second.sequence ? first : second;
  }

  private static Slot readSlot(DiskFile file, long at, int salt) throws IOException {
    ByteBuffer in = Frames.buffer(SLOT_BYTES);
    file.read(in, at);
    CRC32C crc = new CRC32C();
    crc.update(in.clear().limit(CHECKSUM_AT));
    in.clear();
    if (in.getLong(0) != MAGIC || in.getInt(CHECKSUM_AT) != ((int) crc.getValue() ^ salt)) {
      return null;
    }
    return new Slot(in.getLong(8), in.getLong(16), in.getLong(24), in.getLong(32));
  }

  Slot current() {
    return current;
  }

  /** The journal was forced up to this position. Any thread. */
  public long durable() {
    return current.durable;
  }

  /** Records, without forcing the file, that the journal was forced up to {@code position}. */
  public void reached(long position) throws IOException {
    write(current.durable(position));
  }

  /** Writes without forcing: that is enough if only the process crashes. */
  void write(Slot slot) throws IOException {
    long sequence = current.sequence + 1;
    buffer.clear();
    buffer.putLong(MAGIC).putLong(sequence).putLong(slot.durable).putLong(slot.oldest)
        .putLong(slot.newest);
    crc.reset();
    crc.update(buffer.flip());
    buffer.clear().putInt(CHECKSUM_AT, (int) crc.getValue() ^ salt);
    file.write(buffer, sequence % 2 * SLOT_DISTANCE);
    current = new Slot(sequence, slot.durable, slot.oldest, slot.newest);
  }

  /** Makes what was written durable. */
  public void force() throws IOException {
    file.force(false);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
