package io.synod.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Release;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The first frame in each direction. Its layout is the same in all protocol versions, so that nodes
 * of any two versions can tell each other why they cannot communicate. Fields may be added at the
 * end; a reader ignores those that it does not know.
 */
final class Handshake {
  /** "SYND". */
  static final int MAGIC = 0x53594E44;
  /** The versions of the frames and of the codec that this build supports. */
  static final int MIN_VERSION = 1;
  static final int MAX_VERSION = 1;
  /** The largest frame before the handshake is complete. */
  static final int MAX_FRAME = 4096;

  /**
   * Part of the refusal of a node that is not a member, or not yet. That node reports this in its
   * own log, so its connections log no warning at first.
   */
  static final String NO_MEMBER = " is no member of the cluster";

  private static final int MAX_TEXT_LENGTH = 1024;
  private static final Pattern RELEASE = Pattern.compile("[A-Za-z0-9 ,.+_-]{1,100}");

  private Handshake() {}

  /**
   * The first frame of the dialling side; a client has no id.
   *
   * @param maxFrame the largest frame that it accepts
   * @param release its name, for messages
   * @param clusterId unknown for a client, and for a release before log format 4
   */
  record Hello(
      int minVersion, int maxVersion, boolean client, long incarnation, int maxFrame,
      String cluster, String id, String release, ClusterId clusterId) {
    /** The first frame of this release, without the id of a cluster. */
    Hello(
        int minVersion, int maxVersion, boolean client, long incarnation, int maxFrame,
        String cluster, String id) {
      this(minVersion, maxVersion, client, incarnation, maxFrame, cluster, id,
          Release.current().toString(), ClusterId.NONE);
    }

    ByteBuf frame() {
      ByteBuf frame = Unpooled.buffer();
      frame.writeInt(0).writeInt(MAGIC).writeByte(minVersion).writeByte(maxVersion);
      frame.writeBoolean(client).writeLong(incarnation).writeInt(maxFrame);
      put(frame, cluster);
      put(frame, id);
      put(frame, release);
      frame.writeLong(clusterId.number());
      return frame.setInt(0, frame.readableBytes() - Integer.BYTES);
    }

    static Hello read(ByteBuffer bytes) {
      checkMagic(bytes);
      try {
        return new Hello(
            bytes.get(), bytes.get(), bytes.get() != 0, bytes.getLong(), readMaxFrame(bytes),
            text(bytes), text(bytes), readRelease(bytes),
            readClusterId(bytes).orElse(ClusterId.NONE));
      } catch (BufferUnderflowException e) {
        throw new IllegalArgumentException("its handshake ends too early", e);
      }
    }
  }

  /**
   * The answer of the listening side; an empty refusal means that it accepts the connection.
   *
   * @param maxFrame the largest frame that it accepts
   * @param clusterId empty for a release before log format 4
   */
  record Answer(int version, long incarnation, int maxFrame, String id, String refusal,
      Optional<ClusterId> clusterId) {
    /** The answer of this release, without the id of a cluster. */
    Answer(int version, long incarnation, int maxFrame, String id, String refusal) {
      this(version, incarnation, maxFrame, id, refusal, Optional.of(ClusterId.NONE));
    }


    /** A refusal that tells nothing about the node. */
    static Answer anonymous(String refusal) {
      return new Answer(MAX_VERSION, 0, MAX_FRAME, "", refusal);
    }
    ByteBuf frame() {
      ByteBuf frame = Unpooled.buffer();
      frame.writeInt(0).writeInt(MAGIC).writeByte(version).writeLong(incarnation);
      frame.writeInt(maxFrame);
      put(frame, id);
      put(frame, refusal);
      clusterId.ifPresent(known -> frame.writeLong(known.number()));
      return frame.setInt(0, frame.readableBytes() - Integer.BYTES);
    }

    static Answer read(ByteBuffer bytes) {
      checkMagic(bytes);
      try {
        return new Answer(
            bytes.get(), bytes.getLong(), readMaxFrame(bytes), text(bytes), text(bytes),
            readClusterId(bytes));
      } catch (BufferUnderflowException e) {
        throw new IllegalArgumentException("its handshake ends too early", e);
      }
    }
  }

  /** The first bytes in readable form, for the log. */
  static String show(ByteBuf bytes, int most) {
    StringBuilder text = new StringBuilder();
    int end = bytes.readerIndex() + Math.min(most, bytes.readableBytes());
    for (int i = bytes.readerIndex(); i < end; i++) {
      byte b = bytes.getByte(i);
      text.append(b >= ' ' && b < 127 ? String.valueOf((char) b) : String.format("\\x%02x", b));
    }
    return text.toString();
  }

  private static void checkMagic(ByteBuffer bytes) {
    if (bytes.remaining() < Integer.BYTES || bytes.getInt() != MAGIC) {
      throw new IllegalArgumentException("it does not begin with a Synod handshake");
    }
  }

  /** The name goes into the log, so only harmless characters are taken. */
  private static String readRelease(ByteBuffer bytes) {
    String name = bytes.hasRemaining() ? text(bytes) : "";
    return RELEASE.matcher(name).matches() ? name : "a release that does not give its name";
  }

  private static Optional<ClusterId> readClusterId(ByteBuffer bytes) {
    return bytes.remaining() < Long.BYTES ? Optional.empty()
        : Optional.of(new ClusterId(bytes.getLong()));
  }

  private static int readMaxFrame(ByteBuffer bytes) {
    int maxFrame = bytes.getInt();
    if (maxFrame < MAX_FRAME) {
      throw new IllegalArgumentException("its handshake has an invalid frame limit, " + maxFrame);
    }
    return maxFrame;
  }

  private static void put(ByteBuf frame, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int length = Math.min(bytes.length, MAX_TEXT_LENGTH);
    frame.writeShort(length).writeBytes(bytes, 0, length);
  }

  private static String text(ByteBuffer bytes) {
    int length = bytes.getShort();
    if (length < 0 || length > MAX_TEXT_LENGTH || length > bytes.remaining()) {
      throw new IllegalArgumentException("its handshake has a text of invalid length " + length);
    }
    byte[] text = new byte[length];
    bytes.get(text);
    return new String(text, StandardCharsets.UTF_8);
  }
}
