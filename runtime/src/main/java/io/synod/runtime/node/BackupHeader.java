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
 * The first bytes of a backup. The content of a snapshot follows them.
 *
 * <p>Later releases may add components.
 *
 * @param cluster the name of the cluster that the data comes from
 * @param last the last log entry that the snapshot contains
 */
@MayGrow
public record BackupHeader(String cluster, InstanceId last) {
  private static final long MAGIC = 0x53594e4f_44424b50L;
  private static final int VERSION = 1;

  /** Reads the header, and leaves the stream at the content of the snapshot. */
  public static BackupHeader read(InputStream backup) throws StorageException {
    DataInputStream in = new DataInputStream(backup);
    try {
      if (in.readLong() != MAGIC) {
        throw new StorageException("this is not a backup of Synod");
      }
      int version = in.readInt();
      if (version != VERSION) {
        throw new StorageException(Release.current().cannotRead("the backup", version, VERSION));
      }
      return new BackupHeader(in.readUTF(), InstanceId.of(in.readLong()));
    } catch (StorageException e) {
      throw e;
    } catch (IOException | IllegalArgumentException e) {
      throw new StorageException("this is not a backup of Synod, or it is damaged", e);
    }
  }

  /** The backup: this header, then the snapshot. Closing the stream closes the snapshot. */
  InputStream before(InputStream snapshot) {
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
    return new SequenceInputStream(new ByteArrayInputStream(bytes.toByteArray()), snapshot);
  }
}
