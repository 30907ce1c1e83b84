package io.synod.typed.cache;

import io.synod.typed.Query;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The cache of a client. If it is full, the oldest answers go. Only {@link #get} needs no step. */
final class Answers {
  private static final int OVERHEAD_BYTES = 200;

  private final long maxBytes;
  private final Map<Query<?, ?>, Cached> byQuery = new ConcurrentHashMap<>();
  private final Set<Query<?, ?>> byAge = new LinkedHashSet<>();
  private long bytes;

  /** The value is current while the lease lasts. */
  record Cached(Object value, HeldLease lease, long bytes) {}

  Answers(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Null if there is none. */
  Cached get(Query<?, ?> query) {
    return byQuery.get(query);
  }

  void put(Query<?, ?> query, Link.Answer<?> answer, HeldLease lease) {
    long size = OVERHEAD_BYTES + answer.bytes();
    if (size > maxBytes) {
      return;
    }
    remove(query);
    for (var oldest = byAge.iterator(); bytes + size > maxBytes && oldest.hasNext();) {
      Query<?, ?> old = oldest.next();
      oldest.remove();
      forget(old);
    }
    byQuery.put(query, new Cached(answer.value(), lease, size));
    byAge.add(query);
    lease.cached().add(query);
    bytes += size;
  }

  void clear(HeldLease lease) {
    List.copyOf(lease.cached()).forEach(this::remove);
  }

  private void remove(Query<?, ?> query) {
    byAge.remove(query);
    forget(query);
  }

  private void forget(Query<?, ?> query) {
    Cached cached = byQuery.remove(query);
    if (cached != null) {
      cached.lease().cached().remove(query);
      bytes -= cached.bytes();
    }
  }
}
