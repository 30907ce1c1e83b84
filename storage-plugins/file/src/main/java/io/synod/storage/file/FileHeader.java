package io.synod.storage.file;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.DiskFile;
import io.synod.legacy.OldFiles;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * The first bytes of a segment or snapshot: the kind of the file and the store that it belongs to.
 *
 * @param version the format of the file; only the current one is written
 * @param number a segment's first position or a snapshot's last instance
 * @param checkpoint whether a segment starts with a checkpoint
 */
record FileHeader(
    long magic, int version, long number, boolean checkpoint, StoreIdentity identity) {
  static final int SIZE = 512;
  static final long SEGMENT = 0x3130474553_4e5953L;
  static final long SNAPSHOT = 0x3130504e53_4e5953L;
  /** The longest cluster name that fits, in bytes. */
  static final int MAX_NAME_LENGTH = 255;
  static final int VERSION = 2;
  private static final int CHECKSUM_AT = SIZE - Integer.BYTES;

  /** The header of a new file. */
  FileHeader(long magic, long number, boolean checkpoint, StoreIdentity identity) {
    this(magic, VERSION, number, checkpoint, identity);
  }

  /** The bytes to write. */
  ByteBuffer encode() {
    ByteBuffer out = Frames.buffer(SIZE);
    out.putLong(magic).putInt(version).putInt(checkpoint ? 1 : 0).putLong(number);
    out.putLong(identity.incarnation().number());
    put(out, identity.cluster());
    put(out, identity.node().name());
    out.putInt(CHECKSUM_AT, checksum(out));
    return out.clear();
  }

  /**
   * Reads and checks the header. Refuses damage and files of other stores; the message names the
   * file.
   */
  static FileHeader read(DiskFile file, Path path, long magic, StoreIdentity expected)
      throws StorageException {
    FileHeader header = decode(bytes(file, path), path, magic);
    if (!header.identity.equals(expected)) {
      throw new StorageException(path + " belongs to " + describe(header.identity)
          + ", but this store is of " + describe(expected)
          + ": put the file back where it came from");
    }
    return header;
  }

  /** The store that a snapshot names as its own. */
  static StoreIdentity ownerOf(DiskFile snapshot, Path path) throws StorageException {
    return decode(bytes(snapshot, path), path, SNAPSHOT).identity;
  }

  private static ByteBuffer bytes(DiskFile file, Path path) throws StorageException {
    ByteBuffer in = Frames.buffer(SIZE);
    try {
      file.read(in, 0);
    } catch (IOException e) {
      throw FileErrorMessages.unreadable(path, e);
    }
    if (in.hasRemaining() || in.getInt(CHECKSUM_AT) != checksum(in)) {
      throw FileErrorMessages.at(path, 0, "its header is incomplete or has a wrong checksum");
    }
    return in.flip();
  }

  private static FileHeader decode(ByteBuffer in, Path path, long magic)
      throws StorageException {
    try {
      if (in.getLong() != magic) {
        throw FileErrorMessages.at(path, 0, "it is not the kind of file that its name says");
      }
      int version = in.getInt();
      if (version != VERSION && version != OldFiles.VERSION) {
        throw new StorageException(Release.current().cannotRead(path, version, VERSION));
      }
      boolean checkpoint = in.getInt() != 0;
      long number = in.getLong();
      Incarnation incarnation = new Incarnation(in.getLong());
      String cluster = text(in);
      return new FileHeader(magic, version, number, checkpoint,
          new StoreIdentity(cluster, NodeId.of(text(in)), incarnation));
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new StorageException(
          FileErrorMessages.at(path, 0, "its header is not valid").getMessage(), e);
    }
  }

  /** The identity as text for messages. */
  static String describe(StoreIdentity identity) {
    return "node " + identity.node() + " of cluster '" + identity.cluster() + "' (incarnation "
        + identity.incarnation() + ")";
  }

  private static void put(ByteBuffer out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.putShort((short) bytes.length).put(bytes);
  }

  private static String text(ByteBuffer in) {
    byte[] bytes = new byte[in.getShort()];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static int checksum(ByteBuffer header) {
    CRC32C crc = new CRC32C();
    crc.update(header.duplicate().clear().limit(CHECKSUM_AT));
    return (int) crc.getValue();
  }
}
