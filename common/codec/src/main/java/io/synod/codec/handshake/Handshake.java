package io.synod.codec.handshake;

import io.synod.api.format.Feature;
import io.synod.api.message.KnownError;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.plugin.Plugins;
import io.synod.api.transport.NameClash;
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
public final class Handshake {
  /** "SYND". */
  public static final int MAGIC = 0x53594E44;
  /** The versions of the frames and of the codec that this build supports. */
  public static final int MIN_VERSION = 1;
  public static final int MAX_VERSION = 1;
  /** The largest frame before the handshake is complete. */
  public static final int MAX_FRAME = 4096;

  private static final byte SIDE = 'S';
  private static final int MAX_TEXT_LENGTH = 1024;
  private static final Pattern RELEASE = Pattern.compile("[A-Za-z0-9 ,.+_-]{1,100}");

  private Handshake() {}

  /**
   * The first frame of the dialling side; a client has no id.
   *
   * @param maxFrame the largest frame that it accepts
   * @param release its name, for messages
   * @param clusterId unknown for a client, and for a release before log format 4
   * @param side whether this is a further connection of a peer, which replaces no usual one
   * @param run see {@link NameHolders}; 0 for a client, and for earlier releases
   */
  public record Hello(
      int minVersion, int maxVersion, boolean client, long incarnation, int maxFrame,
      String cluster, String id, String release, ClusterId clusterId, boolean side, long run) {
    /** The first frame of this release, without the id of a cluster. */
    public Hello(
        int minVersion, int maxVersion, boolean client, long incarnation, int maxFrame,
        String cluster, String id) {
      this(minVersion, maxVersion, client, incarnation, maxFrame, cluster, id,
          Release.current().toString(), ClusterId.NONE, false, 0);
    }

    /** With its length in front. */
    public byte[] frame() {
      ByteBuffer frame = begin().put((byte) minVersion).put((byte) maxVersion);
      frame.put((byte) (client ? 1 : 0)).putLong(incarnation).putInt(maxFrame);
      put(frame, cluster);
      put(frame, id);
      put(frame, release);
      frame.putLong(clusterId.number());
      return end(side || run != 0 ? frame.put(side ? SIDE : 0).putLong(run) : frame);
    }

    /** The first frame of a node of this release. */
    public static Hello ofPeer(
        Plugins.LocalEndpoint caller, int maxFrame, ClusterId clusterId, long run) {
      return new Hello(MIN_VERSION, MAX_VERSION, false, caller.incarnation().number(), maxFrame,
          caller.cluster(), caller.self().name(), Release.current().toString(), clusterId, false,
          run);
    }

    public static Hello read(ByteBuffer bytes) {
      checkMagic(bytes);
      try {
        return new Hello(
            bytes.get(), bytes.get(), bytes.get() != 0, bytes.getLong(), readMaxFrame(bytes),
            text(bytes), text(bytes), readRelease(bytes),
            readClusterId(bytes).orElse(ClusterId.NONE),
            bytes.hasRemaining() && bytes.get() == SIDE, readRun(bytes));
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
   * @param run see {@link NameHolders}; 0 for earlier releases
   */
  public record Answer(int version, long incarnation, int maxFrame, String id, String refusal,
      Optional<ClusterId> clusterId, long run) {
    /** The answer of this release, without the id of a cluster. */
    public Answer(int version, long incarnation, int maxFrame, String id, String refusal) {
      this(version, incarnation, maxFrame, id, refusal, Optional.of(ClusterId.NONE), 0);
    }

    /** A refusal that tells nothing about the node. */
    public static Answer anonymous(String refusal) {
      return new Answer(MAX_VERSION, 0, MAX_FRAME, "", refusal);
    }
    /** Why a node that wanted to reach {@code peer} hangs up; empty if that one has answered. */
    public String unlessFrom(NodeId peer) {
      return id.equals(peer.name()) ? "" : "'" + id + "' answers there, not " + peer;
    }

    /** Why the listener will not take the caller's messages, even if it accepts the connection. */
    public Optional<String> mismatch(NodeId listener, NodeId caller, ClusterId callers) {
      if (clusterId.isEmpty() && callers.isKnown() && refusal.isEmpty()) {
        return Optional.of(listener + " runs a release that cannot run level "
            + Feature.CLUSTER_ID.level() + ", which this cluster uses: upgrade it");
      }
      return clusterId.filter(callers::contradicts)
          .map(its -> otherCluster(listener, its, caller.name(), callers))
          .or(() -> nameClash(listener).map(clash -> clash.text(listener, caller.name())));
    }

    /** Decodes the refusal, which is a text in the frames of all releases. */
    public Optional<NameClash> nameClash(NodeId listener) {
      return Optional.of(NameClash.OWN_NAME)
          .filter(clash -> id.equals(listener.name())
              && KnownError.of(refusal) == KnownError.NAME_IN_USE);
    }

    /** With its length in front. */
    public byte[] frame() {
      ByteBuffer frame = begin().put((byte) version).putLong(incarnation).putInt(maxFrame);
      put(frame, id);
      put(frame, refusal);
      clusterId.ifPresent(known -> frame.putLong(known.number()));
      return end(run == 0 ? frame : frame.putLong(run));
    }

    public static Answer read(ByteBuffer bytes) {
      checkMagic(bytes);
      try {
        return new Answer(
            bytes.get(), bytes.getLong(), readMaxFrame(bytes), text(bytes), text(bytes),
            readClusterId(bytes), readRun(bytes));
      } catch (BufferUnderflowException e) {
        throw new IllegalArgumentException("its handshake ends too early", e);
      }
    }
  }

  static String otherCluster(NodeId listener, ClusterId its, String caller, ClusterId callers) {
    return its.describeStranger(listener.name(), caller, callers) + ". Start the wrong one with its"
        + " own data directory, or see 'Directory of another cluster' in docs/repair.md";
  }

  private static ByteBuffer begin() {
    return ByteBuffer.allocate(MAX_FRAME).putInt(0).putInt(MAGIC);
  }

  private static byte[] end(ByteBuffer frame) {
    byte[] bytes = new byte[frame.position()];
    frame.putInt(0, bytes.length - Integer.BYTES).get(0, bytes);
    return bytes;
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

  private static long readRun(ByteBuffer bytes) {
    return bytes.remaining() < Long.BYTES ? 0 : bytes.getLong();
  }

  private static int readMaxFrame(ByteBuffer bytes) {
    int maxFrame = bytes.getInt();
    if (maxFrame < MAX_FRAME) {
      throw new IllegalArgumentException("its handshake has an invalid frame limit, " + maxFrame);
    }
    return maxFrame;
  }

  private static void put(ByteBuffer frame, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int length = Math.min(bytes.length, MAX_TEXT_LENGTH);
    frame.putShort((short) length).put(bytes, 0, length);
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
