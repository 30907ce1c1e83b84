package io.synod.runtime.node;

import io.synod.api.MayGrow;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Release;
import io.synod.api.storage.StorageException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;

/**
 * The first bytes of a backup. The content of a snapshot follows them, with checksums.
 *
 * <p>Later releases may add components.
 *
 * @param cluster the name of the cluster that the data comes from
 * @param last the last log entry that the snapshot contains
 */
@MayGrow
public record BackupHeader(String cluster, InstanceId last) {
  private static final long MAGIC = 0x53594e4f_44424b50L;
  private static final int VERSION = 2;
  /** The snapshot follows the header as it is, without checksums. */
  static final int WITHOUT_FRAMES = 1;

  /** Reads the header of a backup that is not compressed, and nothing more. */
  public static BackupHeader read(InputStream backup) throws StorageException {
    readVersion(backup);
    return readRest(backup);
  }

  /**
   * Reads a whole backup, compressed with gzip or not, and returns its header. Blocks, and does not
   * close the stream. A backup of release a8a64b76 has no checksum except that of gzip.
   *
   * @throws StorageException if it is no backup, or damaged, or incomplete
   */
  public static BackupHeader check(InputStream backup) throws StorageException {
    BackupReader reader = BackupReader.open(backup);
    reader.readToEnd();
    return reader.header();
  }

  static int readVersion(InputStream backup) throws StorageException {
    DataInputStream in = new DataInputStream(backup);
    long magic;
    int version;
    try {
      magic = in.readLong();
      version = in.readInt();
    } catch (IOException e) {
      throw noBackup(e);
    }
    if (magic != MAGIC) {
      throw new NoBackupException("this is not a backup of Synod", null);
    } else if (version < WITHOUT_FRAMES || version > VERSION) {
      throw new StorageException(Release.current().cannotRead("the backup", version, VERSION));
    }
    return version;
  }

  static BackupHeader readRest(InputStream backup) throws StorageException {
    DataInputStream in = new DataInputStream(backup);
    try {
      return new BackupHeader(in.readUTF(), InstanceId.of(in.readLong()));
    } catch (IOException | IllegalArgumentException e) {
      throw noBackup(e);
    }
  }

  private static StorageException noBackup(Exception cause) {
    return new NoBackupException("this is not a backup of Synod, or it is damaged", cause);
  }

  /** The backup: this header, then the snapshot. Closing the stream closes the snapshot. */
  InputStream before(InputStream snapshot) {
    return new SequenceInputStream(
        new ByteArrayInputStream(bytes()), BackupFrames.pack(bytes(), snapshot));
  }

  byte[] bytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    try {
      out.writeLong(MAGIC);
      out.writeInt(VERSION);
      out.writeUTF(cluster);
      out.writeLong(last.number());
    } catch (IOException e) {
      throw new UncheckedIOException("an array takes all bytes", e);
    }
    return bytes.toByteArray();
  }
}
