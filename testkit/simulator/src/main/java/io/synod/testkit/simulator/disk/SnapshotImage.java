package io.synod.testkit.simulator.disk;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotInfo;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A complete snapshot on a simulated disk: content followed by a checksum. As in the file store,
 * damaged parts are never returned.
 *
 * @param hurtAt the offset of a flipped bit or lost sector; negative if there is no damage
 */
public record SnapshotImage(InstanceId last, byte[] bytes, int hurtAt) {
  private static final int TRAILER = 4;

  /** A snapshot with the content that a state machine has written. */
  public static SnapshotImage of(InstanceId last, byte[] content) {
    byte[] bytes = ByteBuffer.allocate(content.length + TRAILER)
        .put(content).putInt(checksum(content, content.length)).array();
    return new SnapshotImage(last, bytes, -1);
  }

  public SnapshotInfo info() {
    return new SnapshotInfo(last, bytes.length - TRAILER);
  }

  /** A copy with one flipped bit. */
  public SnapshotImage flipped(int bit) {
    byte[] wrong = bytes.clone();
    wrong[bit / 8] ^= (byte) (1 << bit % 8);
    return new SnapshotImage(last, wrong, bit / 8);
  }

  /** A part to be sent to a peer. */
  public byte[] part(long offset, int max) throws CorruptionFoundException {
    int from = (int) Math.min(offset, bytes.length);
    int to = (int) Math.min((long) from + max, bytes.length);
    if (hurtAt >= from && hurtAt < to) {
      throw damage();
    }
    return Arrays.copyOfRange(bytes, from, to);
  }

  /** Verifies the whole content and returns its length. */
  public int verified() throws CorruptionFoundException {
    if (!whole()) {
      throw damage();
    }
    return bytes.length - TRAILER;
  }

  private CorruptionFoundException damage() {
    return new CorruptionFoundException("the snapshot as of " + last + " has a wrong checksum");
  }

  private boolean whole() {
    int length = bytes.length - TRAILER;
    return length >= 0 && ByteBuffer.wrap(bytes).getInt(length) == checksum(bytes, length);
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }
}
