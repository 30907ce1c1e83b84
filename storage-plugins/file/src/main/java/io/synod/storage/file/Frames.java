package io.synod.storage.file;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StoreIdentity;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The format of frames inside a segment, little endian and aligned to 8 bytes: checksum (4), kind
 * and length (4), position (8), payload. The checksum covers everything after itself. The store's
 * identity and the segment's first position are mixed into it, so that a record of another store,
 * or of an earlier segment in the same file, is never accepted. One thread at a time.
 */
public final class Frames {
  /** The size of a frame without its payload. */
  public static final int OVERHEAD = 16;
  /** The kind of a frame with a payload. */
  public static final int RECORD = 1;
  /** A frame without payload. Everything up to its position was durable when it was written. */
  static final int MARK = 2;
  /** The longest payload. */
  public static final int MAX = (1 << 28) - 1;
  /**
   * The number of zeros after the last frame of a segment, whose file may hold older frames there.
   */
  static final int END = OVERHEAD;
  private static final int KIND_SHIFT = 28;
  private static final int ALIGNMENT = 8;

  private final CRC32C crc = new CRC32C();
  private final int storeSalt;
  private int salt;

  Frames(StoreIdentity identity) {
    this(salt(identity));
  }

  /** Creates frames whose checksums depend on {@code salt}. */
  public Frames(int salt) {
    this.storeSalt = salt;
    this.salt = salt;
  }

  /**
   * Continues with the segment that starts at position {@code first}. Frames of earlier segments in
   * the same file are never valid there, because their checksums include other positions.
   */
  void segment(long first) {
    salt = storeSalt ^ Long.hashCode(first);
  }

  /** A number that differs from store to store. It is mixed into checksums. */
  public static int salt(StoreIdentity identity) {
    CRC32C crc = new CRC32C();
    crc.update(identity.cluster().getBytes(StandardCharsets.UTF_8));
    crc.update(0);
    crc.update(identity.node().name().getBytes(StandardCharsets.UTF_8));
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, identity.incarnation().number()));
    return (int) crc.getValue();
  }

  /** A direct buffer with the byte order of the file. */
  public static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocateDirect(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** The size of a frame with a payload of that many bytes. */
  public static int size(int payload) {
    return OVERHEAD + payload + ALIGNMENT - 1 & -ALIGNMENT;
  }

  /** The kind in the second word of a frame. */
  public static int kind(int word) {
    return word >>> KIND_SHIFT;
  }

  /** The length of the payload in the second word of a frame. */
  public static int length(int word) {
    return word & MAX;
  }

  /**
   * Writes a frame at the position of {@code into} and moves this position behind it. The positions
   * of the parts of {@code payload} do not change.
   */
  public void write(ByteBuffer into, int kind, long position, List<ByteBuffer> payload) {
    int at = into.position();
    int length = Journal.length(payload);
    int end = at + size(length);
    into.putInt(at + 4, kind << KIND_SHIFT | length);
    into.putLong(at + 8, position);
    into.putLong(end - ALIGNMENT, length == 0 ? position : 0);
    int next = at + OVERHEAD;
    for (int i = 0; i < payload.size(); i++) {
      ByteBuffer part = payload.get(i);
      into.put(next, part, part.position(), part.remaining());
      next += part.remaining();
    }
    into.putInt(at, checksum(into, at, length));
    into.position(end);
  }

  /** Whether the frame of that length at {@code at} has the right checksum. */
  public boolean valid(ByteBuffer in, int at, int length) {
    return in.getInt(at) == checksum(in, at, length);
  }

  private int checksum(ByteBuffer in, int at, int length) {
    int position = in.position();
    int limit = in.limit();
    in.limit(at + OVERHEAD + length).position(at + 4);
    crc.reset();
    crc.update(in);
    in.limit(limit).position(position);
    return (int) crc.getValue() ^ salt;
  }
}
