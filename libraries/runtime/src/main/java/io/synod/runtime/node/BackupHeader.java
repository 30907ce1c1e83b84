package io.synod.runtime.node;

import io.synod.api.MayGrow;
import io.synod.api.model.InstanceId;
import io.synod.api.storage.StorageException;
import io.synod.runtime.node.backup.BackupReader;
import io.synod.runtime.node.backup.StoredHeader;
import java.io.InputStream;

/**
 * The first bytes of a backup. The content of a snapshot follows them, with checksums.
 *
 * <p>Later releases may add components.
 *
 * @param cluster the name of the cluster that the data comes from
 * @param last the last log entry that the snapshot contains
 * @param variant that of the group; empty for a single node, for a variant that cannot be restored,
 *     and in the backups of releases up to a43e2825
 * @param part the slots, if the group is a shard of the server; otherwise empty, as in those
 *     releases
 */
@MayGrow
public record BackupHeader(String cluster, InstanceId last, String variant, String part) {
  /** The header for a single node. */
  public BackupHeader(String cluster, InstanceId last) {
    this(cluster, last, "", "");
  }

  /** Reads the header of a backup that is not compressed, and nothing more. */
  public static BackupHeader read(InputStream backup) throws StorageException {
    return of(StoredHeader.readRest(backup, StoredHeader.readVersion(backup)));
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
    return of(reader.header());
  }

  static BackupHeader of(StoredHeader stored) {
    return new BackupHeader(stored.cluster(), stored.last(), stored.variant(), stored.part());
  }
}
