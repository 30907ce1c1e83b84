package io.synod.server.kv;

import io.synod.api.format.Feature;

/** The commands on keys, such as DEL, EXPIRE and SCAN. */
final class KeyCommands {
  private static final long SECOND = 1000;
  private static final long HALF_SECOND = 500;
  private static final int SCAN_COUNT = 10;
  /** The longest part of an argument in an error. */
  private static final int SHOWN = 128;
  private static final long ABSENT = -2;
  /** Checking an entry costs about as much as copying this number of bytes. */
  private static final long ENTRY_WORK = 8;

  private KeyCommands() {}

  static void delete(KeyValueStore store, CommandArguments arguments, Replies out) {
    int deleted = 0;
    for (int i = 0; i < arguments.count(); i++) {
      deleted += store.remove(arguments.key(i)) ? 1 : 0;
    }
    out.integer(deleted);
  }

  static void exists(KeyValueStore store, CommandArguments arguments, Replies out) {
    int found = 0;
    for (int i = 0; i < arguments.count(); i++) {
      found += store.get(arguments.key(i)) != null ? 1 : 0;
    }
    out.integer(found);
  }

  static void type(KeyValueStore store, CommandArguments arguments, Replies out) {
    out.raw(Reply.simple(store.get(arguments.key(0)) == null ? "none" : "string"));
  }

  static void rename(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError {
    ByteArrayKey from = arguments.key(0);
    Entry entry = store.get(from);
    if (entry == null) {
      throw new KvError("ERR no such key");
    }
    ByteArrayKey to = arguments.key(1);
    if (!to.equals(from)) {
      store.remove(from);
      store.put(to, entry);
    }
    out.ok();
  }

  /** The log's time in seconds and microseconds, which decides when keys end. */
  static void time(KeyValueStore store, CommandArguments arguments, Replies out) {
    out.array(2);
    out.bulk(Reply.decimal(store.present() / SECOND));
    out.bulk(Reply.decimal(store.present() % SECOND * SECOND));
  }

  static void expireSeconds(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    expire(store, arguments, TimeOption.EX, out);
  }

  static void expireMillis(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    expire(store, arguments, TimeOption.PX, out);
  }

  static void expireAtSeconds(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    expire(store, arguments, TimeOption.EXAT, out);
  }

  static void expireAtMillis(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    expire(store, arguments, TimeOption.PXAT, out);
  }

  private static void expire(
      KeyValueStore store, CommandArguments arguments, TimeOption unit, Replies out)
      throws KvError {
    long deadline = unit.anyDeadline(store, arguments, 1);
    ByteArrayKey key = arguments.key(0);
    Entry entry = store.get(key);
    // Releases that know only the first log format ignore the option if there is no key.
    boolean reads = arguments.count() > 2
        && (entry != null || arguments.logHas(Feature.MORE_KEY_VALUE_COMMANDS));
    boolean wanted = !reads || allows(arguments, entry, deadline);
    if (entry != null && wanted) {
      store.put(key, entry.until(deadline));
    }
    out.integer(entry != null && wanted ? 1 : 0);
  }

  private static boolean allows(CommandArguments arguments, Entry entry,
      long deadline) throws KvError {
    long before = entry == null ? KeyValueStore.NEVER : entry.deadline();
    if (arguments.is(2, "NX")) {
      return before == KeyValueStore.NEVER;
    } else if (arguments.is(2, "XX")) {
      return before != KeyValueStore.NEVER;
    } else if (arguments.is(2, "GT")) {
      return deadline > before;
    } else if (arguments.is(2, "LT")) {
      return deadline < before;
    }
    String option = arguments.key(2).toString();
    throw new KvError("ERR Unsupported option "
        + option.substring(0, Math.min(option.length(), SHOWN)));
  }

  static void ttlSeconds(KeyValueStore store, CommandArguments arguments, Replies out) {
    long millis = remaining(store, arguments);
    out.integer(millis < 0 ? millis : (millis + HALF_SECOND) / SECOND);
  }

  static void ttlMillis(KeyValueStore store, CommandArguments arguments, Replies out) {
    out.integer(remaining(store, arguments));
  }

  private static long remaining(KeyValueStore store, CommandArguments arguments) {
    Entry entry = store.get(arguments.key(0));
    if (entry == null) {
      return ABSENT;
    }
    return entry.deadline() == KeyValueStore.NEVER ? -1 : store.left(entry.deadline());
  }

  static void persist(KeyValueStore store, CommandArguments arguments, Replies out) {
    ByteArrayKey key = arguments.key(0);
    Entry entry = store.get(key);
    boolean expires = entry != null && entry.deadline() != KeyValueStore.NEVER;
    if (expires) {
      store.put(key, entry.until(KeyValueStore.NEVER));
    }
    out.integer(expires ? 1 : 0);
  }

  static void versions(KeyValueStore store, CommandArguments arguments, Replies out) {
    out.array(arguments.count());
    for (int i = 0; i < arguments.count(); i++) {
      out.integer(store.version(arguments.key(i)));
    }
  }

  static void size(KeyValueStore store, CommandArguments arguments, Replies out) {
    out.integer(store.size());
  }

  static void flush(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError {
    if (arguments.count() == 1 && !arguments.is(0, "SYNC") && !arguments.is(0, "ASYNC")) {
      throw KvError.SYNTAX;
    }
    store.clear();
    out.ok();
  }

  static void keys(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError {
    Listing listing = new Listing(store, new Glob(arguments.bytes(0)), out);
    for (int shard = 0; shard < Entries.SHARDS; shard++) {
      store.scans().require(Math.max(store.leastKeyBytes(), listing.bytes), Operation.KEYS, "SCAN");
      listing.add(shard);
    }
    listing.write(out);
  }

  /**
   * The cursor is the next shard, so that a scan finds every key that exists during the whole scan.
   * COUNT is only a hint, as in Redis.
   */
  static void scan(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError {
    long cursor = cursor(arguments);
    int count = SCAN_COUNT;
    Glob glob = Glob.any();
    for (int i = 1; i < arguments.count(); i += 2) {
      if (i + 1 == arguments.count()) {
        throw KvError.SYNTAX;
      } else if (arguments.is(i, "MATCH")) {
        glob = new Glob(arguments.bytes(i + 1));
      } else if (arguments.is(i, "COUNT")) {
        count = count(arguments.number(i + 1));
      } else if (!arguments.is(i, "TYPE") || !arguments.is(i + 1, "STRING")) {
        throw KvError.SYNTAX;
      }
    }
    Listing listing = new Listing(store, glob, out);
    int shards = Entries.SHARDS;
    int next = (int) Math.min(cursor, shards);
    while (next < shards && listing.seen < count && store.scans().allows(listing.bytes)) {
      listing.add(next++);
    }
    out.array(2);
    out.bulk(Reply.decimal(next == shards ? 0 : next));
    listing.write(out);
  }

  private static long cursor(CommandArguments arguments) throws KvError {
    try {
      long cursor = arguments.number(0);
      if (cursor < 0) {
        throw KvError.NOT_AN_INTEGER;
      }
      return cursor;
    } catch (KvError e) {
      throw new KvError("ERR invalid cursor");
    }
  }

  private static int count(long count) throws KvError {
    if (count < 1) {
      throw KvError.SYNTAX;
    }
    return (int) Math.min(count, Integer.MAX_VALUE);
  }

  /** Collects the existing keys that match. */
  private static final class Listing {
    private final KeyValueStore store;
    private final Glob glob;
    /** Not a list: the keys on a disk may be more than the heap holds. */
    private final Replies found;
    private int matches;
    private long seen;
    private long bytes;
    private long counted;

    Listing(KeyValueStore store, Glob glob, Replies out) {
      this.found = out.part();
      this.store = store;
      this.glob = glob;
    }

    void add(int shard) throws KvError {
      if (store.scans() == Scans.FREE) {
        store.entries().forEachIn(shard, this::addIfWanted);
      } else {
        store.entries().forEachSortedIn(shard, this::addIfWanted);
      }
      long work = 1 + (store.scans() == Scans.LIMITED ? bytes : seen * ENTRY_WORK) + glob.steps();
      store.work(work - counted);
      counted = work;
      if (glob.isExhausted()) {
        throw new KvError("ERR the search takes too long: use SCAN, or a simpler pattern");
      }
    }

    private void addIfWanted(ByteArrayKey key, Entry entry) {
      seen++;
      bytes += KeyValueStore.bytes(key);
      if (entry.deadline() > store.now() && glob.matches(key.content())) {
        found.bulk(key.content());
        matches++;
      }
    }

    void write(Replies out) {
      out.array(matches);
      out.append(found);
    }
  }
}
