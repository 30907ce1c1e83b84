package io.synod.server.kv;

import io.synod.api.format.Feature;
import java.util.Locale;

/**
 * The operations of the key-value machine. Their codes are stored in logs and snapshots, so a code
 * must never get another meaning.
 */
public enum Operation {
  GET(1, Kind.READ, 1, 1),
  SET(2, Kind.WRITE, 2, 9),
  GETSET(3, Kind.WRITE, 2, 2),
  SETNX(4, Kind.WRITE, 2, 2),
  MGET(5, Kind.READ, 1, Operation.ANY),
  MSET(6, Kind.WRITE, 2, Operation.ANY),
  DEL(7, Kind.WRITE, 1, Operation.ANY),
  EXISTS(8, Kind.READ, 1, Operation.ANY),
  INCR(9, Kind.WRITE, 1, 1),
  INCRBY(10, Kind.WRITE, 2, 2),
  DECR(11, Kind.WRITE, 1, 1),
  DECRBY(12, Kind.WRITE, 2, 2),
  APPEND(13, Kind.WRITE, 2, 2),
  STRLEN(14, Kind.READ, 1, 1),
  /** {@code CAS key old new}: 1 and the new value if the value was old, otherwise 0. */
  CAS(15, Kind.WRITE, 3, 3),
  EXPIRE(16, Kind.WRITE, 2, 3),
  PEXPIRE(17, Kind.WRITE, 2, 3),
  TTL(18, Kind.READ, 1, 1),
  PTTL(19, Kind.READ, 1, 1),
  PERSIST(20, Kind.WRITE, 1, 1),
  KEYS(21, Kind.READ, 1, 1),
  SCAN(22, Kind.READ, 1, 7),
  DBSIZE(23, Kind.READ, 0, 0),
  FLUSHALL(24, Kind.WRITE, 0, 1),
  /**
   * Encoded commands as arguments: one atomic command, whose reply is the array of their replies.
   */
  MULTI(25, Kind.INTERNAL, 0, Operation.ANY),
  /** {@code client seq command}: takes effect once, even if it is sent several times. */
  ONCE(26, Kind.INTERNAL, 3, 3),
  /** {@code bytes command…}: several commands from one connection, see {@link CommandBatch}. */
  BATCH(27, Kind.INTERNAL, 2, Operation.ANY),
  /** A hash of the whole visible state, equal on replicas that applied the same commands. */
  DIGEST(28, Kind.INTERNAL, 0, 0),
  /** {@code ACQUIRE | RENEW | RELEASE | REVOKE} for a named resource. */
  LEASE(29, Kind.WRITE, 2, 4),
  /** The holder of a named resource, and the remaining time. */
  HOLDER(30, Kind.READ, 1, 1),
  /** The bytes that the data takes, and the limit. */
  USAGE(31, Kind.INTERNAL, 0, 0),
  SETEX(32, Kind.WRITE, 3, 3),
  PSETEX(33, Kind.WRITE, 3, 3),
  GETDEL(34, Kind.WRITE, 1, 1),
  GETEX(35, Kind.WRITE, 1, Operation.ANY),
  UNLINK(36, Kind.WRITE, 1, Operation.ANY),
  TYPE(37, Kind.READ, 1, 1),
  EXPIREAT(38, Kind.WRITE, 2, 3),
  PEXPIREAT(39, Kind.WRITE, 2, 3),
  MSETNX(40, Kind.WRITE, 2, Operation.ANY),
  FLUSHDB(41, Kind.WRITE, 0, 1),
  TIME(42, Kind.READ, 0, 0),
  INCRBYFLOAT(43, Kind.WRITE, 2, 2),
  GETRANGE(44, Kind.READ, 3, 3),
  SETRANGE(45, Kind.WRITE, 3, 3),
  RENAME(46, Kind.WRITE, 2, 2),
  /** {@code script keys key… argument…}: see {@link LockScript}. */
  LOCKSCRIPT(47, Kind.SCRIPT, 2, Operation.ANY),
  /** {@code key…}: a number for each key, which differs after the key has changed. */
  VERSIONS(48, Kind.INTERNAL, 1, Operation.ANY),
  /** {@code (key version)… multi}: runs the MULTI if no key has changed; otherwise nil. */
  UNCHANGED(49, Kind.INTERNAL, 3, Operation.ANY);

  /** Who may send an operation, and whether it changes data. */
  public enum Kind {
    /** A data command that changes nothing. */
    READ,
    /** A data command that may change the state. */
    WRITE,
    /** As WRITE, but clients call it by the text of a script. */
    SCRIPT,
    /** Used inside the server only; clients cannot send it by this name. */
    INTERNAL
  }

  private static final int ANY = Integer.MAX_VALUE;
  private static final int FIRST_OF_FORMAT_2 = 32;
  private static final Operation[] BY_CODE = byCode();

  private final byte code;
  private final Kind kind;
  private final int min;
  private final int max;

  Operation(int code, Kind kind, int min, int max) {
    this.code = (byte) code;
    this.kind = kind;
    this.min = min;
    this.max = max;
  }

  /** The operation with this code, or null. */
  static Operation of(byte code) {
    return code > 0 && code < BY_CODE.length ? BY_CODE[code] : null;
  }

  byte code() {
    return code;
  }

  public Kind kind() {
    return kind;
  }

  /** Whether it may change data. */
  public boolean writes() {
    return kind == Kind.WRITE || kind == Kind.SCRIPT;
  }

  /**
   * The version of the log format that added this operation. Before it, replicas of earlier
   * releases may apply the log, so the operation is a malformed command at all replicas.
   */
  public int logFormat() {
    return code < FIRST_OF_FORMAT_2 ? 1 : Feature.MORE_KEY_VALUE_COMMANDS.level();
  }

  /** Whether this number of arguments, without the name, is allowed. */
  public boolean takes(int arguments) {
    return arguments >= min && arguments <= max
        && (this != MSET && this != MSETNX || arguments % 2 == 0)
        && (this != UNCHANGED || arguments % 2 == 1);
  }

  /** Whether it can add data, and not only change or delete some. */
  public boolean addsData() {
    return switch (this) {
      case DEL, UNLINK, GETDEL, GETEX, EXPIRE, PEXPIRE, EXPIREAT, PEXPIREAT, PERSIST, FLUSHALL,
          FLUSHDB, RENAME, LOCKSCRIPT -> false;
      default -> kind == Kind.WRITE;
    };
  }

  /** The arity as Redis counts it: includes the name; negative means "at least". */
  public int arity() {
    return min == max ? min + 1 : -(min + 1);
  }

  /** The name as Redis prints it in errors. */
  public String lower() {
    return name().toLowerCase(Locale.ROOT);
  }

  private static Operation[] byCode() {
    Operation[] ops = new Operation[values().length + 1];
    for (Operation operation : values()) {
      ops[operation.code] = operation;
    }
    return ops;
  }
}
