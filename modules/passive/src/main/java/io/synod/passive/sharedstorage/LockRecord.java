package io.synod.passive.sharedstorage;

import io.synod.api.model.NodeId;

/**
 * A record in the storage that names the holder of the lease for writing. A process that requests
 * the lease writes one too.
 *
 * @param run identifies one start of the process
 * @param number grows with each record of one start
 * @param held false if the holder has released the lease
 */
public record LockRecord(NodeId process, long run, long number, boolean held) {
  private static final NodeId NOBODY = NodeId.of("nobody");

  /** The record before the first write. */
  public static final LockRecord NONE = new LockRecord(NOBODY, 0, 0, false);

  /**
   * The record for unreadable bytes, as an interrupted write leaves them: an unknown process holds
   * the lease until it expires.
   */
  public static LockRecord unreadable(long checksum) {
    return new LockRecord(NOBODY, checksum, -1, true);
  }

  boolean isOf(NodeId someone, long itsRun) {
    return process.equals(someone) && run == itsRun;
  }
}
