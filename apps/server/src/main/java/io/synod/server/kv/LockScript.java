package io.synod.server.kv;

import java.util.Arrays;

/**
 * What the lock scripts of client libraries do. A lock is a key whose value is the token of its
 * holder. The codes are stored in logs, so a code must never get another meaning.
 */
public enum LockScript {
  /** {@code token}: deletes the keys that hold it; returns their number. */
  RELEASE(1, 1, 1),
  /** {@code token millis}: sets the time to live; returns 1 or 0. */
  EXPIRE_MILLIS(2, 2, 2),
  /** {@code token seconds}: sets the time to live; returns 1 or 0. */
  EXPIRE_SECONDS(3, 2, 2),
  /** {@code token millis [replace]}: adds to the time to live unless replace is 1. */
  PROLONG(4, 2, 3),
  /** {@code token millis}: sets all keys if none exists; returns their number or 0. */
  ACQUIRE_ALL(5, 2, 2),
  /** {@code token millis}: sets all keys if all hold the token; returns their number or 0. */
  EXTEND_ALL(6, 2, 2),
  /** {@code token millis}: sets the key if it is free or holds the token; returns 1 or nil. */
  OBTAIN(7, 2, 2),
  /** {@code token}: deletes the key if it holds the token; returns 1 or nil. */
  RELEASE_OR_NIL(8, 1, 1),
  /** {@code token millis}: sets the time to live; returns 1 or nil. */
  RENEW_OR_NIL(9, 2, 2),
  /** {@code token}: deletes the key if it holds the token; returns 1, 0, or -1 without a key. */
  RELEASE_OR_MISSING(10, 1, 1);

  private static final LockScript[] ALL = values();
  private static final int KEYS_AT = 2;
  /** The limit of the token's length times the number of keys, each of which holds it. */
  private static final long MAX_TOKEN_BYTES = 1 << 20;

  private final int code;
  private final int min;
  private final int max;

  LockScript(int code, int min, int max) {
    this.code = code;
    this.min = min;
    this.max = max;
  }

  /** The command that runs this script, with the number of keys, the keys and the arguments. */
  public byte[] encode(byte[]... parameters) {
    byte[][] all = new byte[parameters.length + 1][];
    all[0] = Reply.decimal(code);
    System.arraycopy(parameters, 0, all, 1, parameters.length);
    return KvCodec.encode(Operation.LOCKSCRIPT, all);
  }

  static void run(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError {
    long number = arguments.number(0);
    long keys = arguments.number(1);
    if (number < 1 || number > ALL.length || keys < 0 || keys > arguments.count() - KEYS_AT) {
      throw KvError.MALFORMED;
    }
    new Call(store, arguments, KEYS_AT + (int) keys).run(ALL[(int) number - 1], out);
  }

  /**
   * One call of a script.
   *
   * @param token the position of the token, which follows the keys
   */
  private record Call(KeyValueStore store, CommandArguments arguments, int token) {
    void run(LockScript script, Replies out) throws KvError {
      int count = arguments.count() - token;
      if (token == KEYS_AT || count < script.min || count > script.max) {
        throw new KvError("ERR wrong number of keys or arguments for this lock script");
      }
      if ((long) (token - KEYS_AT) * arguments.length(token) > MAX_TOKEN_BYTES) {
        throw new KvError("ERR the token is too long for so many keys: nothing was done");
      }
      switch (script) {
        case RELEASE -> out.integer(release());
        case EXPIRE_MILLIS -> out.integer(expire(TimeOption.PX) ? 1 : 0);
        case EXPIRE_SECONDS -> out.integer(expire(TimeOption.EX) ? 1 : 0);
        case PROLONG -> out.integer(prolong() ? 1 : 0);
        case ACQUIRE_ALL -> out.integer(setAll(false));
        case EXTEND_ALL -> out.integer(setAll(true));
        case OBTAIN -> oneOrNil(obtain(), out);
        case RELEASE_OR_NIL -> oneOrNil(release() > 0, out);
        case RELEASE_OR_MISSING ->
            out.integer(store.get(arguments.key(KEYS_AT)) == null ? -1 : release());
        case RENEW_OR_NIL -> oneOrNil(expire(TimeOption.PX), out);
        default -> throw KvError.MALFORMED;
      }
    }

    private static void oneOrNil(boolean one, Replies out) {
      out.raw(one ? Reply.integer(1) : Reply.nil());
    }

    /** The entry of a key that holds the token, or null. */
    private Entry held(int key) {
      Entry entry = store.get(arguments.key(key));
      return entry != null && Arrays.equals(entry.value(), arguments.bytes(token)) ? entry : null;
    }

    private int release() {
      int released = 0;
      for (int i = KEYS_AT; i < token; i++) {
        if (held(i) != null) {
          store.remove(arguments.key(i));
          released++;
        }
      }
      return released;
    }

    private boolean expire(TimeOption unit) throws KvError {
      Entry entry = held(KEYS_AT);
      if (entry != null) {
        long deadline = unit.anyDeadline(store, arguments, token + 1);
        store.put(arguments.key(KEYS_AT), entry.until(deadline));
      }
      return entry != null;
    }

    private boolean prolong() throws KvError {
      Entry entry = held(KEYS_AT);
      if (entry == null || entry.deadline() == KeyValueStore.NEVER) {
        return false;
      }
      boolean adds = arguments.count() == token + 2 || arguments.is(token + 2, "0");
      long from = adds ? entry.deadline() - store.now() : 0;
      long deadline = TimeOption.PX.anyDeadline(store, arguments, token + 1);
      if (deadline >= KeyValueStore.NEVER - from) {
        throw KvError.expireTime(Operation.PEXPIRE);
      }
      store.put(arguments.key(KEYS_AT), entry.until(deadline + from));
      return true;
    }

    private int setAll(boolean held) throws KvError {
      for (int i = KEYS_AT; i < token; i++) {
        if (held ? held(i) == null : store.get(arguments.key(i)) != null) {
          return 0;
        }
      }
      long deadline = TimeOption.PX.deadline(store, arguments, token + 1);
      for (int i = KEYS_AT; i < token; i++) {
        store.set(arguments.key(i), arguments.bytes(token), deadline);
      }
      return token - KEYS_AT;
    }

    private boolean obtain() throws KvError {
      return expire(TimeOption.PX) || setAll(false) > 0;
    }
  }
}
