package io.synod.server.kv;

import io.synod.api.format.Feature;
import io.synod.api.replication.Limits;
import io.synod.legacy.OldLog;
import java.nio.ByteBuffer;

/**
 * Runs encoded commands on the state. Each takes effect as a whole or not at all: if its reply or
 * data would exceed a limit, it is undone and the reply is an error. The limits come from the log,
 * so that all replicas reject the same commands. For one thread.
 */
final class CommandRunner {
  /** Bytes around a reply in a result, from BATCH, MULTI or an array. */
  private static final int AROUND_REPLY = 64;
  /** Makes sure that GET can return every value, also inside MULTI. */
  private static final int AROUND_VALUE = 1024;
  /** One transaction or batch may copy as many bytes as this number of largest results. */
  private static final long RESULTS_COPIED = 4;
  /** The part of the limit that ONCE may use in addition, to record deletions. */
  private static final int EXTRA_PART = 16;

  private interface Handler {
    void run(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError;
  }

  private final Handler[] handlers = handlers();
  /** One reader for each depth: BATCH, ONCE or UNCHANGED, MULTI, and a command on data. */
  private final CommandArguments[] readers = {new CommandArguments(), new CommandArguments(),
      new CommandArguments(), new CommandArguments()};
  private final KeyValueStore store;
  private final IdempotencyTable once;
  private Limits limits = Limits.DEFAULT;
  private long recognized;

  CommandRunner(KeyValueStore store, IdempotencyTable once) {
    this.store = store;
    this.once = once;
  }

  private static Handler[] handlers() {
    Handler[] table = new Handler[Operation.values().length];
    table[Operation.GET.ordinal()] = StringCommands::get;
    table[Operation.SET.ordinal()] = SetCommand::run;
    table[Operation.GETSET.ordinal()] = StringCommands::getSet;
    table[Operation.SETNX.ordinal()] = StringCommands::setIfAbsent;
    table[Operation.MGET.ordinal()] = StringCommands::getMany;
    table[Operation.MSET.ordinal()] = StringCommands::setMany;
    table[Operation.DEL.ordinal()] = KeyCommands::delete;
    table[Operation.EXISTS.ordinal()] = KeyCommands::exists;
    table[Operation.INCR.ordinal()] = StringCommands::increment;
    table[Operation.INCRBY.ordinal()] = StringCommands::incrementBy;
    table[Operation.DECR.ordinal()] = StringCommands::decrement;
    table[Operation.DECRBY.ordinal()] = StringCommands::decrementBy;
    table[Operation.APPEND.ordinal()] = StringCommands::append;
    table[Operation.STRLEN.ordinal()] = StringCommands::length;
    table[Operation.CAS.ordinal()] = StringCommands::compareAndSet;
    table[Operation.EXPIRE.ordinal()] = KeyCommands::expireSeconds;
    table[Operation.PEXPIRE.ordinal()] = KeyCommands::expireMillis;
    table[Operation.TTL.ordinal()] = KeyCommands::ttlSeconds;
    table[Operation.PTTL.ordinal()] = KeyCommands::ttlMillis;
    table[Operation.PERSIST.ordinal()] = KeyCommands::persist;
    table[Operation.KEYS.ordinal()] = KeyCommands::keys;
    table[Operation.SCAN.ordinal()] = KeyCommands::scan;
    table[Operation.DBSIZE.ordinal()] = KeyCommands::size;
    table[Operation.FLUSHALL.ordinal()] = KeyCommands::flush;
    table[Operation.LEASE.ordinal()] = LeaseCommands::lease;
    table[Operation.HOLDER.ordinal()] = LeaseCommands::holder;
    addFormat2(table);
    return table;
  }

  private static void addFormat2(Handler[] table) {
    table[Operation.SETEX.ordinal()] = StringCommands::setSeconds;
    table[Operation.PSETEX.ordinal()] = StringCommands::setMillis;
    table[Operation.GETDEL.ordinal()] = StringCommands::getAndDelete;
    table[Operation.GETEX.ordinal()] = StringCommands::getAndExpire;
    table[Operation.UNLINK.ordinal()] = KeyCommands::delete;
    table[Operation.TYPE.ordinal()] = KeyCommands::type;
    table[Operation.EXPIREAT.ordinal()] = KeyCommands::expireAtSeconds;
    table[Operation.PEXPIREAT.ordinal()] = KeyCommands::expireAtMillis;
    table[Operation.MSETNX.ordinal()] = StringCommands::setManyIfAbsent;
    table[Operation.FLUSHDB.ordinal()] = KeyCommands::flush;
    table[Operation.TIME.ordinal()] = KeyCommands::time;
    table[Operation.INCRBYFLOAT.ordinal()] = StringCommands::incrementByFloat;
    table[Operation.GETRANGE.ordinal()] = StringCommands::getRange;
    table[Operation.SETRANGE.ordinal()] = StringCommands::setRange;
    table[Operation.RENAME.ordinal()] = KeyCommands::rename;
    table[Operation.LOCKSCRIPT.ordinal()] = LockScript::run;
    table[Operation.VERSIONS.ordinal()] = KeyCommands::versions;
  }

  /** Applies a command of the log at its log time, under its limits and the log's format. */
  byte[] apply(long time, Limits current, int logFormat, ByteBuffer command) {
    limits = current;
    for (CommandArguments reader : readers) {
      reader.logFormat(Math.max(1, logFormat)); // the old log has the same commands
    }
    if (Feature.MORE_KEY_VALUE_COMMANDS.isIn(logFormat)) {
      store.countChanges();
    }
    store.scanAs(Scans.inLog(logFormat, current));
    int max = current.resultBytes();
    store.limitValues(logFormat == OldLog.FORMAT
        ? OldLog.MAX_VALUE_BYTES : max - Math.min(AROUND_VALUE, max / 2));
    boolean full = bytes() > current.dataBytes() - current.dataBytes() / EXTRA_PART;
    new Expiry(store, once).beforeCommand(time, logFormat, command.remaining(), full);
    return run(command, true);
  }

  /** Answers a read. */
  byte[] query(Limits current, ByteBuffer query) {
    limits = current;
    for (CommandArguments reader : readers) {
      reader.logFormat(Integer.MAX_VALUE); // a query concerns this replica only
    }
    store.scanAs(store.entries().scansOfQueries());
    return run(query, false);
  }

  /** The number of well-formed requests so far, less that of the others. */
  long recognized() {
    return recognized;
  }

  private long bytes() {
    return store.bytes() + once.bytes();
  }

  private byte[] run(ByteBuffer command, boolean writing) {
    Replies out = new Replies();
    boolean wellFormed = readers[0].read(command, command.position(), command.limit());
    recognized += wellFormed ? 1 : -1;
    if (!wellFormed) {
      out.error(KvError.MALFORMED);
    } else if (readers[0].operation() == Operation.BATCH) {
      runBatch(writing, out);
    } else {
      runWhole(0, writing, Long.MAX_VALUE, out);
    }
    for (CommandArguments reader : readers) {
      reader.forget();
    }
    return out.toByteArray();
  }

  private void runBatch(boolean writing, Replies out) {
    CommandArguments outer = readers[0];
    try {
      if (!outer.operation().takes(outer.count())) {
        throw KvError.arity(outer.operation());
      }
      requireParts(0, 1, true);
      long room = Math.min(outer.number(0), limits.resultBytes());
      final int done = out.addInt();
      final int needed = out.addInt();
      int i = 1;
      long work = 0;
      while (i < outer.count() && work <= maxWork()) {
        final int length = out.addInt();
        long start = out.size();
        readers[1].readNested(outer, i);
        long size = runWhole(1, writing, room - start, out);
        if (size > room - start) {
          out.cut(start - CommandBatch.PER_REPLY);
          out.setInt(needed, Math.toIntExact(CommandBatch.HEAD + CommandBatch.PER_REPLY + size));
          break;
        }
        out.setInt(length, (int) size);
        work += store.work();
        i++;
      }
      out.setInt(done, i - 1);
    } catch (KvError e) {
      out.error(e);
    }
  }

  /**
   * Runs the command that the reader of this depth has read.
   *
   * @param room the bytes available for the reply
   * @return the size of the reply; if it is above {@code room}, nothing was done
   */
  private long runWhole(int depth, boolean writing, long room, Replies out) {
    long start = out.size();
    long max = Math.max(AROUND_REPLY, limits.resultBytes() - AROUND_REPLY);
    out.storeUpTo(start + Math.min(max, Math.max(0, room)));
    final long storeBefore = store.bytes();
    final long allBefore = bytes();
    store.begin();
    ByteArrayKey client = null;
    IdempotencyTable.Client record = null;
    try {
      if (readers[depth].operation() == Operation.ONCE && readers[depth].count() > 0) {
        client = readers[depth].key(0);
        record = once.record(client);
      }
      run(depth, writing, out);
      requireSize(out.size() - start, max);
      requireRoom(storeBefore, allBefore);
      if (out.size() - start <= room) {
        store.commit();
        return out.size() - start;
      }
    } catch (KvError e) {
      out.cut(start);
      out.error(e);
    }
    store.rollBack();
    if (client != null) {
      once.restore(client, record);
    }
    long size = out.size() - start;
    if (size > room) {
      out.cut(start);
    }
    return size;
  }

  private long maxWork() {
    return RESULTS_COPIED * limits.resultBytes();
  }

  private static void requireSize(long size, long max) throws KvError {
    if (size > max) {
      throw new KvError("ERR the reply would have " + size + " bytes, the limit is " + max
          + ": nothing was done; ask for less at a time");
    }
  }

  /** Commands that add no data are always accepted. */
  private void requireRoom(long storeBefore, long allBefore) throws KvError {
    long limit = limits.dataBytes();
    long all = bytes();
    boolean adds = store.bytes() > storeBefore && all > limit;
    boolean records = all > allBefore && all - limit / EXTRA_PART > limit;
    if (adds || records) {
      throw new KvError("OOM nothing was done: the data would take " + all + " bytes, the limit is "
          + limit + "; delete keys, let them expire, or raise it by 'synod limits set'");
    }
  }

  private void run(int depth, boolean writing, Replies out) throws KvError {
    CommandArguments arguments = readers[depth];
    Operation operation = arguments.operation();
    if (!operation.takes(arguments.count())) {
      throw KvError.arity(operation);
    }
    if (!writing && operation.writes()) {
      throw new KvError("ERR " + operation + " changes the state: it must go through the log");
    }
    switch (operation) {
      case MULTI -> runMulti(depth, writing, out);
      case ONCE -> runOnce(depth, writing, out);
      case UNCHANGED -> runIfUnchanged(depth, writing, out);
      case DIGEST -> {
        store.scans().require(store.entryBytes(), operation, "'synod verify'");
        store.work(bytes()); // it reads everything
        out.bulk(String.format("%016x", Digest.of(store, once)));
      }
      case USAGE -> {
        out.array(2);
        out.integer(bytes());
        out.integer(limits.dataBytes());
      }
      case BATCH -> throw KvError.MALFORMED;
      default -> handlers[operation.ordinal()].run(store, arguments, out);
    }
  }

  private void runMulti(int depth, boolean writing, Replies out) throws KvError {
    CommandArguments outer = readers[depth];
    requireParts(depth, 0, false);
    out.array(outer.count());
    for (int i = 0; i < outer.count(); i++) {
      if (store.work() > maxWork()) {
        throw KvError.ofAll("ERR the transaction would copy or search more than " + maxWork()
            + " bytes: nothing was done; use several");
      }
      readers[depth + 1].readNested(outer, i);
      long start = out.size();
      try {
        run(depth + 1, writing, out);
      } catch (KvError e) {
        out.cut(start);
        out.error(e);
      }
    }
  }

  /**
   * Checks all nested commands before the first one runs, so that a malformed one changes nothing.
   */
  private void requireParts(int depth, int first, boolean whole) throws KvError {
    CommandArguments outer = readers[depth];
    CommandArguments inner = readers[depth + 1];
    for (int i = first; i < outer.count(); i++) {
      boolean readable = inner.readNested(outer, i);
      if (!readable || inner.operation() == Operation.BATCH || !whole
          && inner.operation().kind() == Operation.Kind.INTERNAL) {
        throw KvError.MALFORMED;
      }
    }
  }

  private void runIfUnchanged(int depth, boolean writing, Replies out) throws KvError {
    CommandArguments outer = readers[depth];
    int last = outer.count() - 1;
    if (!readers[depth + 1].readNested(outer, last)
        || readers[depth + 1].operation() != Operation.MULTI) {
      throw KvError.MALFORMED;
    }
    for (int i = 0; i < last; i += 2) {
      if (store.version(outer.key(i)) != outer.number(i + 1)) {
        out.raw(Reply.noArray());
        return;
      }
    }
    run(depth + 1, writing, out);
  }

  private void runOnce(int depth, boolean writing, Replies out) throws KvError {
    CommandArguments outer = readers[depth];
    if (!writing) {
      throw new KvError("ERR ONCE changes the state: it must go through the log");
    }
    int inner = depth + 1;
    if (!readers[inner].readNested(outer, 2) || readers[inner].operation() == Operation.ONCE
        || readers[inner].operation() == Operation.UNCHANGED) {
      throw KvError.MALFORMED;
    }
    ByteArrayKey client = outer.key(0);
    long sequence = outer.number(1);
    byte[] known = once.reply(store.now(), client, sequence);
    if (known != null) {
      out.raw(known);
      return;
    }
    long start = out.size();
    try {
      run(inner, true, out);
    } catch (KvError e) {
      if (e.isOfAll()) {
        throw e;
      }
      out.cut(start);
      out.error(e);
    }
    if (out.isStored()) {
      once.remember(store.now(), client, sequence, out.since(start));
    }
  }
}
