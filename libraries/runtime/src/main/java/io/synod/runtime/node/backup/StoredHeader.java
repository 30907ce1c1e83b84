package io.synod.runtime.node.backup;

import io.synod.api.format.Feature;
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

/** What precedes the frames of a backup: a magic number, the version, and these fields. */
public record StoredHeader(String cluster, InstanceId last, String variant, String part) {
  private static final long MAGIC = 0x53594e4f_44424b50L;
  private static final int VERSION = 3;
  /** Written for a single node, so that earlier releases can read it. */
  private static final int WITHOUT_GROUP = 2;
  /** The snapshot follows the header as it is, without checksums. */
  static final int WITHOUT_FRAMES = 1;

  public static int readVersion(InputStream backup) throws StorageException {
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

  public static StoredHeader readRest(InputStream backup, int version) throws StorageException {
    DataInputStream in = new DataInputStream(backup);
    try {
      boolean ofGroup = version > WITHOUT_GROUP;
      return new StoredHeader(in.readUTF(), InstanceId.of(in.readLong()),
          ofGroup ? in.readUTF() : "", ofGroup ? in.readUTF() : "");
    } catch (IOException | IllegalArgumentException e) {
      throw noBackup(e);
    }
  }

  private static StorageException noBackup(Exception cause) {
    return new NoBackupException("this is not a backup of Synod, or it is damaged", cause);
  }

  /** The backup: the header, then the snapshot. Closing the stream closes the snapshot. */
  public InputStream pack(InputStream snapshot) {
    return new SequenceInputStream(
        new ByteArrayInputStream(bytes()), BackupFrames.pack(bytes(), snapshot));
  }

  /** The same in a version that every release reads which can run a cluster of that level. */
  public InputStream pack(InputStream snapshot, int level) {
    // No earlier release needs to restore a new log.
    if (Feature.GROUP_BACKUPS.isIn(level) || level == Feature.NEW_LOG) {
      return pack(snapshot);
    }
    return Feature.BACKUP_CHECKSUMS.isIn(level)
        ? new StoredHeader(cluster, last, "", "").pack(snapshot)
        : new SequenceInputStream(new ByteArrayInputStream(bytes(WITHOUT_FRAMES)), snapshot);
  }

  byte[] bytes() {
    return bytes(variant.isEmpty() && part.isEmpty() ? WITHOUT_GROUP : VERSION);
  }

  private byte[] bytes(int version) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    try {
      out.writeLong(MAGIC);
      out.writeInt(version);
      out.writeUTF(cluster);
      out.writeLong(last.number());
      if (version > WITHOUT_GROUP) {
        out.writeUTF(variant);
        out.writeUTF(part);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("an array takes all bytes", e);
    }
    return bytes.toByteArray();
  }
}
