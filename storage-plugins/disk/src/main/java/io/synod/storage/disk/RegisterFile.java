package io.synod.storage.disk;

import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.passive.sharedstorage.LockRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.CRC32C;

/**
 * A file with one record that all processes overwrite: which process holds the lease, which process
 * wants it, or which run of a process is the latest. The file also contains the times (write,
 * lease) that it was written under; a process that is configured with other times is refused. It is
 * opened again for each reading, because a network file system asks for its length then.
 */
final class RegisterFile {
  private static final long MAGIC = 0x53594C45_41534531L;
  private static final int VERSION = 1;
  private static final int BYTES = 256;
  private static final int CHECKSUM_AT = BYTES - Integer.BYTES;

  private final Disk disk;
  private final Path path;
  private final int salt;
  private final SharedStorageAddress times;

  /**
   * Access to the file at {@code path}.
   *
   * @param disk writes the file
   * @param salt mixed into its checksum
   */
  RegisterFile(Disk disk, Path path, int salt, SharedStorageAddress times) {
    this.disk = disk;
    this.path = path;
    this.salt = salt;
    this.times = times;
  }

  /** Creates the file if it does not exist. Does not change an existing file. */
  void make() throws StorageException {
    try {
      Files.createFile(path);
    } catch (FileAlreadyExistsException e) {
      return;
    } catch (IOException e) {
      throw DiskErrorMessages.unwritable(path, e);
    }
  }

  /** The current record; {@link LockRecord#NONE} at first. A torn record belongs to no process. */
  LockRecord read() throws StorageException {
    ByteBuffer in = ByteBuffer.allocate(BYTES);
    try (DiskFile file = disk.read(path)) {
      file.read(in, 0);
    } catch (IOException e) {
      throw DiskErrorMessages.unreadable(path, e);
    }
    if (in.position() == 0) {
      return LockRecord.NONE;
    }
    in.clear();
    int checksum = checksum(in);
    boolean intact = checksum == in.getInt(CHECKSUM_AT) && in.getLong() == MAGIC;
    return intact ? intact(in) : LockRecord.unreadable(Integer.toUnsignedLong(checksum));
  }

  private LockRecord intact(ByteBuffer in) throws StorageException {
    int version = in.getInt();
    if (version != VERSION) {
      throw new StorageException(Release.current().cannotRead(path, version, VERSION));
    }
    Duration write = Duration.ofNanos(in.getLong());
    Duration lease = Duration.ofNanos(in.getLong());
    if (!write.equals(times.write()) || !lease.equals(times.lease())) {
      throw new StorageException(path + " was written under write=" + write.toMillis()
          + "ms&lease=" + lease.toMillis() + "ms, but this process uses write="
          + times.write().toMillis() + "ms&lease=" + times.lease().toMillis()
          + "ms: all processes must use the same times, so give the acceptor its previous address");
    }
    long run = in.getLong();
    long number = in.getLong();
    boolean held = in.get() != 0;
    byte[] name = new byte[in.get()];
    in.get(name);
    NodeId process = NodeId.of(new String(name, StandardCharsets.US_ASCII));
    return new LockRecord(process, run, number, held);
  }

  /** Writes and forces the record, in one block. */
  void write(LockRecord record) throws StorageException {
    byte[] name = record.process().name().getBytes(StandardCharsets.US_ASCII);
    ByteBuffer out = ByteBuffer.allocate(BYTES);
    out.putLong(MAGIC).putInt(VERSION);
    out.putLong(times.write().toNanos()).putLong(times.lease().toNanos());
    out.putLong(record.run()).putLong(record.number()).put((byte) (record.held() ? 1 : 0));
    out.put((byte) name.length).put(name).clear();
    out.putInt(CHECKSUM_AT, checksum(out));
    try (DiskFile file = disk.update(path)) {
      file.write(out, 0);
      file.force(true);
    } catch (IOException e) {
      throw DiskErrorMessages.unwritable(path, e);
    }
  }

  private int checksum(ByteBuffer in) {
    CRC32C crc = new CRC32C();
    crc.update(in.slice(0, CHECKSUM_AT));
    return (int) crc.getValue() ^ salt;
  }
}
