package io.synod.transport.framed;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Puts a stream of bytes into the frames of one connection, and takes the other stream out. A
 * plugin thus needs no flow control, and none of its bugs can change a message. One thread.
 *
 * <pre>
 * version (1 byte) | number (4) | bytes read of the other stream (8) | content | CRC32C (4)
 * </pre>
 */
final class Frames {
  /** The most bytes of frames with content that the other end has not read. */
  static final int WINDOW = 4 << 20;

  private static final byte VERSION = 1;
  private static final int HEADER = 1 + Integer.BYTES + Long.BYTES;
  private static final int OVERHEAD = HEADER + Integer.BYTES;
  private static final int MAX_CONTENT = FrameConnection.MAX_FRAME_BYTES - OVERHEAD;
  private static final int CREDIT_STEP = WINDOW / 16;

  private int sentFrames;
  private long sentBytes;
  private long confirmedBytes;
  private int readFrames;
  private long readBytes;
  private long toldBytes;

  /** How many bytes of content the next frame may have; 0 until the other end has read more. */
  int room() {
    return (int) Math.max(0, Math.min(MAX_CONTENT, WINDOW - OVERHEAD - sentBytes + confirmedBytes));
  }

  /** Whether the other end must be told how much was read, if need be without content. */
  boolean owesCredit() {
    return readBytes - toldBytes >= CREDIT_STEP;
  }

  /** The next frame. {@code content} must fill the buffer that it gets. */
  byte[] next(int length, Consumer<ByteBuffer> content) {
    ByteBuffer frame = ByteBuffer.allocate(OVERHEAD + length);
    frame.put(VERSION).putInt(sentFrames++).putLong(readBytes);
    content.accept(frame.slice(HEADER, length));
    frame.putInt(HEADER + length, checksum(frame.array()));
    toldBytes = readBytes;
    sentBytes += length == 0 ? 0 : frame.capacity();
    return frame.array();
  }

  /**
   * The content of the frame that has arrived next.
   *
   * @throws IllegalArgumentException if it is not the frame that was sent next
   */
  ByteBuffer read(byte[] bytes) {
    ByteBuffer frame = ByteBuffer.wrap(bytes);
    int length = bytes.length - OVERHEAD;
    if (length < 0 || frame.getInt(HEADER + length) != checksum(bytes) || frame.get() != VERSION) {
      throw new IllegalArgumentException("a frame of " + bytes.length + " bytes is not Synod's, or"
          + " the transport has cut, joined or changed it");
    }
    int number = frame.getInt();
    if (number != readFrames++) {
      throw new IllegalArgumentException("frame " + number + " has arrived instead of frame "
          + (readFrames - 1) + ": the transport loses, repeats or reorders frames");
    }
    confirmedBytes = Math.max(confirmedBytes, Math.min(sentBytes, frame.getLong()));
    readBytes += length == 0 ? 0 : bytes.length;
    return frame.slice(HEADER, length);
  }

  private static int checksum(byte[] frame) {
    CRC32C crc = new CRC32C();
    crc.update(frame, 0, frame.length - Integer.BYTES);
    return (int) crc.getValue();
  }
}
