package io.synod.host.directory;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How far the master has seen the store of each host. A host raises its mark at each start, and
 * from time to time while it votes. A store with a lower one is an old copy, which has forgotten
 * votes. A group with "read one" cannot notice that by itself.
 */
final class StoreMarks {
  private final SortedMap<Long, Seen> seen = new TreeMap<>();

  /** {@code token} is that of the start which has set this mark. */
  record Seen(long store, long mark, long token) {
    void writeTo(DataOutputStream out) throws IOException {
      out.writeLong(store);
      out.writeLong(mark);
      out.writeLong(token);
    }

    static Seen readFrom(DataInputStream in) throws IOException {
      return new Seen(in.readLong(), in.readLong(), in.readLong());
    }
  }

  /** Records a start, unless the store is an old copy. The same start may be repeated. */
  boolean starts(long store, long mark, long token) {
    Seen next = new Seen(store, mark + 1, token);
    Seen last = seen.get(store);
    if (last != null && last.mark() > mark && !last.equals(next)) {
      return false;
    }
    seen.put(store, next);
    return true;
  }

  void reached(long store, long mark) {
    seen.computeIfPresent(
        store, (same, last) -> last.mark() < mark ? new Seen(store, mark, 0) : last);
  }

  List<Seen> all() {
    return List.copyOf(seen.values());
  }

  void add(Seen one) {
    seen.put(one.store(), one);
  }
}
