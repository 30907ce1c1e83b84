package io.synod.server.kv;

import java.util.Arrays;

/** The commands on values, such as GET, SET and INCR. */
final class StringCommands {
  private StringCommands() {}

  static void get(KeyValueStore store, CommandArguments arguments, Replies out) {
    out.value(store.get(arguments.key(0)));
  }

  static void getSet(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError {
    ByteArrayKey key = arguments.key(0);
    out.value(store.get(key));
    store.set(key, arguments.bytes(1), KeyValueStore.NEVER);
  }

  static void setIfAbsent(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    ByteArrayKey key = arguments.key(0);
    boolean absent = store.get(key) == null;
    if (absent) {
      store.set(key, arguments.bytes(1), KeyValueStore.NEVER);
    }
    out.integer(absent ? 1 : 0);
  }

  static void getMany(KeyValueStore store, CommandArguments arguments, Replies out) {
    out.array(arguments.count());
    for (int i = 0; i < arguments.count(); i++) {
      out.value(store.get(arguments.key(i)));
    }
  }

  static void setMany(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError {
    for (int i = 1; i < arguments.count(); i += 2) {
      store.requireLength(arguments.length(i));
    }
    for (int i = 0; i < arguments.count(); i += 2) {
      store.set(arguments.key(i), arguments.bytes(i + 1), KeyValueStore.NEVER);
    }
    out.ok();
  }

  static void setManyIfAbsent(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    for (int i = 0; i < arguments.count(); i += 2) {
      if (store.get(arguments.key(i)) != null) {
        out.integer(0);
        return;
      }
    }
    for (int i = 1; i < arguments.count(); i += 2) {
      store.requireLength(arguments.length(i));
    }
    for (int i = 0; i < arguments.count(); i += 2) {
      store.set(arguments.key(i), arguments.bytes(i + 1), KeyValueStore.NEVER);
    }
    out.integer(1);
  }

  static void setSeconds(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    setFor(store, arguments, TimeOption.EX, out);
  }

  static void setMillis(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    setFor(store, arguments, TimeOption.PX, out);
  }

  private static void setFor(
      KeyValueStore store, CommandArguments arguments, TimeOption unit, Replies out)
      throws KvError {
    store.set(arguments.key(0), arguments.bytes(2), unit.deadline(store, arguments, 1));
    out.ok();
  }

  static void getAndDelete(KeyValueStore store, CommandArguments arguments, Replies out) {
    ByteArrayKey key = arguments.key(0);
    out.value(store.get(key));
    store.remove(key);
  }

  /** GETEX with PERSIST, or with an option that sets the end. */
  static void getAndExpire(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    boolean persist = arguments.count() == 2 && arguments.is(1, "PERSIST");
    TimeOption time = arguments.count() == 1 + 2 ? TimeOption.at(arguments, 1) : null;
    if (arguments.count() > 1 && !persist && time == null) {
      throw KvError.SYNTAX;
    }
    ByteArrayKey key = arguments.key(0);
    Entry entry = store.get(key);
    if (entry == null) {
      out.bulk((byte[]) null);
      return;
    }
    if (persist && entry.deadline() != KeyValueStore.NEVER) {
      store.put(key, entry.until(KeyValueStore.NEVER));
    } else if (time != null) {
      store.put(key, entry.until(time.deadline(store, arguments, 2)));
    }
    out.value(entry);
  }

  /** Includes both ends; negative ones count from the end. An end outside is moved inside. */
  static void getRange(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    long first = arguments.number(1);
    long last = arguments.number(2);
    byte[] value = store.value(arguments.key(0));
    int length = value == null ? 0 : value.length;
    int from = (int) Math.max(0, Math.min(length, first < 0 ? first + length : first));
    int to = (int) Math.min(length - 1L, Math.max(0, last < 0 ? last + length : last));
    boolean reversed = first < 0 && last < 0 && first > last;
    if (reversed || from > to) {
      out.bulk(new byte[0]);
    } else {
      out.bulk(value, from, to + 1 - from);
    }
  }

  static void setRange(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    long offset = arguments.number(1);
    if (offset < 0) {
      throw new KvError("ERR offset is out of range");
    }
    ByteArrayKey key = arguments.key(0);
    Entry before = store.get(key);
    byte[] old = before == null ? new byte[0] : before.value();
    if (arguments.length(2) == 0) {
      out.integer(old.length);
      return;
    }
    store.requireLength(Math.min(offset, Integer.MAX_VALUE) + arguments.length(2));
    int end = (int) offset + arguments.length(2);
    byte[] value = Arrays.copyOf(old, Math.max(old.length, end));
    arguments.copy(2, value, (int) offset);
    store.set(key, value, before == null ? KeyValueStore.NEVER : before.deadline());
    out.integer(value.length);
  }

  static void compareAndSet(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    ByteArrayKey key = arguments.key(0);
    boolean equal = Arrays.equals(store.value(key), arguments.bytes(1));
    if (equal) {
      store.set(key, arguments.bytes(2), KeyValueStore.NEVER);
    }
    out.integer(equal ? 1 : 0);
  }

  static void length(KeyValueStore store, CommandArguments arguments, Replies out) {
    Entry entry = store.get(arguments.key(0));
    out.integer(entry == null ? 0 : entry.length());
  }

  static void append(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError {
    ByteArrayKey key = arguments.key(0);
    Entry before = store.get(key);
    int from = before == null ? 0 : before.length();
    store.requireLength((long) from + arguments.length(1));
    byte[] value = new byte[from + arguments.length(1)];
    if (before != null) {
      System.arraycopy(before.value(), 0, value, 0, from);
    }
    arguments.copy(1, value, from);
    store.set(key, value, before == null ? KeyValueStore.NEVER : before.deadline());
    out.integer(value.length);
  }

  static void increment(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    add(store, arguments.key(0), 1, out);
  }

  static void decrement(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    add(store, arguments.key(0), -1, out);
  }

  static void incrementBy(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    add(store, arguments.key(0), arguments.number(1), out);
  }

  static void decrementBy(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    long by = arguments.number(1);
    if (by == Long.MIN_VALUE) {
      throw new KvError("ERR decrement would overflow");
    }
    add(store, arguments.key(0), -by, out);
  }

  static void incrementByFloat(KeyValueStore store, CommandArguments arguments, Replies out)
      throws KvError {
    ByteArrayKey key = arguments.key(0);
    Entry before = store.get(key);
    byte[] sum = Floats.add(
        store, before == null ? new byte[] {'0'} : before.value(), arguments.bytes(1));
    store.set(key, sum, before == null ? KeyValueStore.NEVER : before.deadline());
    out.bulk(sum);
  }

  private static void add(KeyValueStore store, ByteArrayKey key, long by, Replies out)
      throws KvError {
    Entry before = store.get(key);
    long value = before == null ? 0 : Numbers.parse(before.value());
    long sum = value + by;
    if (((value ^ sum) & (by ^ sum)) < 0) {
      throw KvError.OVERFLOW;
    }
    store.set(key, Reply.decimal(sum), before == null ? KeyValueStore.NEVER : before.deadline());
    out.integer(sum);
  }
}
