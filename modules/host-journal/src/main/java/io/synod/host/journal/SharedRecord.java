package io.synod.host.journal;

import io.synod.api.model.Release;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A record of the main or the cold journal, and its bytes: version (1), kind (1), a number (8) and
 * a body. The number is the owner, unless the kind says otherwise.
 *
 * @param body a view of the decoded bytes, and valid as long as they are
 */
public record SharedRecord(Kind kind, long number, ByteBuffer body) {
  static final int HEADER = 2 + Long.BYTES;
  private static final byte VERSION = 1;
  private static final List<Kind> KINDS = List.of(Kind.values());

  /** Stored as the ordinal, so new kinds go to the end. */
  public enum Kind {
    /** The body is a record of the owner. */
    DATA,
    /** As {@link #DATA}; the owner may drop what precedes it. */
    CHECKPOINT,
    /** The body is a position. The owner's records before it are dead. */
    DROPPED,
    /** All earlier records of the owner are dead, and none follows. */
    REMOVED,
    /** A checkpoint of the journal itself. The number is 0. */
    START,
    /** The cold journal must reach from the position in the number to that in the body. */
    REACH,
    /** The body is the record that had the position in the number in the main journal. */
    COPY;

    public boolean hasOwner() {
      return compareTo(REMOVED) <= 0;
    }

    /** Whether its owner has appended it, and so gets it in a replay. */
    boolean isReplayed() {
      return this == DATA || this == CHECKPOINT;
    }
  }

  /** Refuses bytes that no record has. Leaves the position of the buffer as it is. */
  public static SharedRecord decode(ByteBuffer record) throws StorageException {
    ByteBuffer bytes = record.slice();
    if (bytes.hasRemaining() && bytes.get(0) != VERSION) {
      throw new StorageException(Release.current().cannotRead(
          "a record of the shared journal", Byte.toUnsignedInt(bytes.get(0)), VERSION));
    }
    if (bytes.remaining() < HEADER) {
      throw Damage.of("a record has only " + bytes.remaining() + " bytes");
    }
    int kind = Byte.toUnsignedInt(bytes.get(1));
    if (kind >= KINDS.size()) {
      throw Damage.of("a record has the unknown kind " + kind);
    }
    SharedRecord decoded =
        new SharedRecord(KINDS.get(kind), bytes.getLong(2), bytes.position(HEADER).slice());
    if (decoded.number < 0 || !decoded.hasValidBody()) {
      throw Damage.of("a record of the kind " + decoded.kind + " has the number " + decoded.number
          + " and a body of " + decoded.body.remaining() + " bytes");
    }
    return decoded;
  }

  private boolean hasValidBody() {
    return switch (kind) {
      case DATA, CHECKPOINT, COPY -> true;
      case DROPPED, REACH -> body.remaining() == Long.BYTES && position() >= 0;
      case REMOVED, START -> !body.hasRemaining();
    };
  }

  /** The record in a {@link Kind#COPY}. */
  public SharedRecord original() throws StorageException {
    SharedRecord original = decode(body);
    if (!original.kind.hasOwner()) {
      throw Damage.of("the copy of record " + number + " has the kind " + original.kind);
    }
    return original;
  }

  /** The position in the body. */
  public long position() {
    return body.getLong(0);
  }

  static ByteBuffer header(Kind kind, long number) {
    return header(kind, number, ByteBuffer.allocate(HEADER));
  }

  static ByteBuffer header(Kind kind, long number, ByteBuffer into) {
    return into.clear().put(VERSION).put((byte) kind.ordinal()).putLong(number).flip();
  }

  static List<ByteBuffer> bodyOf(long position) {
    return List.of(ByteBuffer.allocate(Long.BYTES).putLong(0, position));
  }

  /** This record, as a copy of the one at that position. */
  List<ByteBuffer> encodeCopy(long position) {
    return List.of(header(Kind.COPY, position), header(kind, number), body);
  }
}
