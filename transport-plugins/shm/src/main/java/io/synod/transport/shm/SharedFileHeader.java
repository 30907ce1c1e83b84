package io.synod.transport.shm;

import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.plugin.Plugins;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The first bytes of the file {@code listener} or of a ring: kind, owner and run of the owner, and
 * the few values by which the two sides communicate.
 */
final class SharedFileHeader {
  static final int BYTES = 1024;
  static final long LISTENER = 0x31524f4f44_4e5953L;
  static final long RING = 0x31474e4952_4e5953L;
  /** The longest cluster name that fits, in bytes. */
  static final int MAX_NAME_LENGTH = 255;

  private static final int VERSION = 1;
  private static final int VERSION_AT = 8;
  private static final int CAPACITY_AT = 16;
  private static final int RUN_AT = 24;
  private static final int INCARNATION_AT = 32;
  private static final int PID_AT = 40;
  private static final int STARTED_AT = 48;
  private static final int READER_RUN_AT = 56;
  private static final int VERDICT_AT = 64;
  private static final int ENDED_AT = 68;
  private static final int ALIVE_AT = 72;
  private static final int CLUSTER_AT = 128;
  private static final int OWNER_AT = 512;
  private static final int READER_AT = 640;

  private final UnsafeBuffer bytes;

  private SharedFileHeader(UnsafeBuffer bytes) {
    this.bytes = bytes;
  }

  /** One run of a node; its files are marked with {@code number}. */
  record ProcessRun(Plugins.LocalEndpoint endpoint, long number, long startedMillis) {}

  /** What the reader reports about a ring. */
  enum Verdict {
    /** The reader has not checked the ring yet. */
    NONE,
    /** The reader reads the ring. */
    READS,
    /** The writer belongs to another cluster. */
    OTHER_CLUSTER,
    /** The writer is not a peer of the reader. */
    NOT_A_PEER,
    /** The writer expects another node. */
    NOT_ME,
    /** The ring is damaged. */
    BROKEN
  }

  /** Writes the header of a new file, which has a ring of {@code capacity} bytes or none. */
  static SharedFileHeader write(MappedFile file, long kind, ProcessRun run, long capacity) {
    UnsafeBuffer bytes = file.part(0, BYTES);
    bytes.putLong(0, kind);
    bytes.putInt(VERSION_AT, VERSION);
    bytes.putLong(CAPACITY_AT, capacity);
    bytes.putLong(RUN_AT, run.number);
    bytes.putLong(INCARNATION_AT, run.endpoint.incarnation().number());
    bytes.putLong(PID_AT, ProcessHandle.current().pid());
    bytes.putLong(STARTED_AT, run.startedMillis);
    put(bytes, CLUSTER_AT, run.endpoint.cluster());
    put(bytes, OWNER_AT, run.endpoint.self().name());
    return new SharedFileHeader(bytes);
  }

  /** Checks an existing header; the exception names the file and the offset of the problem. */
  static SharedFileHeader read(MappedFile file, long kind) throws CorruptFileException {
    UnsafeBuffer bytes = file.part(0, BYTES);
    Path path = file.path();
    if (bytes.getLong(0) != kind) {
      throw new CorruptFileException(path, 0, "it does not say that it is a "
          + (kind == LISTENER ? "listener" : "ring") + " of Synod; remove it");
    }
    if (bytes.getInt(VERSION_AT) != VERSION) {
      throw new CorruptFileException(path, VERSION_AT, "it has format version "
          + bytes.getInt(VERSION_AT) + ", this release has version " + VERSION
          + "; run the same release on all nodes (this is " + Release.current() + ")");
    }
    long expected = BYTES + Ring.bytes(bytes.getLong(CAPACITY_AT));
    if (file.length() != expected) {
      throw new CorruptFileException(path, CAPACITY_AT, "it says that the file has " + expected
          + " bytes, but it has " + file.length() + "; remove it");
    }
    SharedFileHeader header = new SharedFileHeader(bytes);
    try {
      header.cluster();
      header.owner();
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new CorruptFileException(path, CLUSTER_AT,
          "it has names that are not valid; remove it");
    }
    return header;
  }

  private static void put(UnsafeBuffer bytes, int at, String text) {
    byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
    bytes.putInt(at, encoded.length);
    bytes.putBytes(at + Integer.BYTES, encoded);
  }

  private String text(int at) {
    int length = bytes.getInt(at);
    if (length < 0 || length > MAX_NAME_LENGTH) {
      throw new IllegalArgumentException("a name of " + length + " bytes");
    }
    byte[] encoded = new byte[length];
    bytes.getBytes(at + Integer.BYTES, encoded);
    return new String(encoded, StandardCharsets.UTF_8);
  }

  long capacity() {
    return bytes.getLong(CAPACITY_AT);
  }

  long run() {
    return bytes.getLong(RUN_AT);
  }

  String cluster() {
    return text(CLUSTER_AT);
  }

  NodeId owner() {
    return NodeId.of(text(OWNER_AT));
  }

  /** The process that has created the file, for messages. */
  String process() {
    return "node " + owner() + " of cluster '" + cluster() + "', process "
        + bytes.getLong(PID_AT) + " since "
        + Instant.ofEpochMilli(bytes.getLong(STARTED_AT));
  }

  /** Records which run of which node must read the ring. */
  void reader(NodeId reader, long run) {
    put(bytes, READER_AT, reader.name());
    bytes.putLong(READER_RUN_AT, run);
  }

  String reader() {
    return text(READER_AT);
  }

  long readerRun() {
    return bytes.getLong(READER_RUN_AT);
  }

  Verdict verdict() {
    int ordinal = bytes.getIntVolatile(VERDICT_AT);
    Verdict[] all = Verdict.values();
    return ordinal < 0 || ordinal >= all.length ? Verdict.BROKEN : all[ordinal];
  }

  void verdict(Verdict verdict) {
    bytes.putIntVolatile(VERDICT_AT, verdict.ordinal());
  }

  /** Records that this run of the owner is over. */
  void end() {
    bytes.putIntVolatile(ENDED_AT, 1);
  }

  boolean ended() {
    return bytes.getIntVolatile(ENDED_AT) != 0;
  }

  /** Records that the owner is alive, by the clock that all processes of a host share. */
  void alive(long nanos) {
    bytes.putLongVolatile(ALIVE_AT, nanos);
  }

  /**
   * The time since the owner was last recorded to be alive; any value after a restart of the host.
   */
  long silentNanos(long nanos) {
    return Math.abs(nanos - bytes.getLongVolatile(ALIVE_AT));
  }
}
