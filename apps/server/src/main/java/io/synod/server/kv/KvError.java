package io.synod.server.kv;

/**
 * Rejects a command with an error reply; the state does not change. It has no stack trace, because
 * the program is not at fault.
 */
final class KvError extends Exception {
  static final KvError SYNTAX = new KvError("ERR syntax error");
  static final KvError NOT_AN_INTEGER =
      new KvError("ERR value is not an integer or out of range");
  static final KvError OVERFLOW = new KvError("ERR increment or decrement would overflow");
  static final KvError MALFORMED = new KvError("ERR malformed command");

  private static final long serialVersionUID = 1L;

  private final boolean ofAll;

  KvError(String message) {
    this(message, false);
  }

  private KvError(String message, boolean ofAll) {
    super(message, null, false, false);
    this.ofAll = ofAll;
  }

  /** Rejects a whole transaction: one error replaces all its replies. */
  static KvError ofAll(String message) {
    return new KvError(message, true);
  }

  /** Whether the whole transaction is rejected, not only the command that failed. */
  boolean isOfAll() {
    return ofAll;
  }

  static KvError arity(Operation operation) {
    return new KvError("ERR wrong number of arguments for '" + operation.lower() + "' command");
  }

  static KvError expireTime(Operation operation) {
    String name = operation == Operation.LOCKSCRIPT ? "eval" : operation.lower();
    return new KvError("ERR invalid expire time in '" + name + "' command");
  }
}
