package io.synod.typed.cache;

import io.synod.api.replication.ReadOutcome;
import io.synod.typed.Query;
import io.synod.typed.Requests;
import io.synod.typed.Types;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The cache of a client. If it is full, the oldest answers go. A query or answer that its caller
 * could change is kept as bytes. Only {@link #get} needs no step.
 */
final class Answers {
  private static final int OVERHEAD_BYTES = 200;

  private final long maxBytes;
  private final Map<Object, Cached> byQuery = new ConcurrentHashMap<>();
  private final Set<Object> byAge = new LinkedHashSet<>();
  private long bytes;

  /** The value is current while the lease lasts. */
  record Cached(Supplier<Object> value, HeldLease lease, long bytes) {}

  Answers(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** By the query itself if it is immutable, or else by a buffer of its bytes. Null if none. */
  Cached get(Object query) {
    return byQuery.get(query);
  }

  void put(Types<?> types, Link.Question<?> asked, Link.Answer<?> answer, HeldLease lease) {
    Object value = answer.value();
    ReadOutcome.Answer encoded = answer.encoded();
    Query<?, ?> query = asked.query();
    put(Requests.isImmutable(types, query) ? query : ByteBuffer.wrap(asked.encoded()),
        Requests.isImmutable(types, value)
            ? () -> value : () -> Requests.answer(types, query, encoded),
        (long) OVERHEAD_BYTES + asked.encoded().length + encoded.result().length, lease);
  }

  private void put(Object query, Supplier<Object> value, long size, HeldLease lease) {
    if (size > maxBytes) {
      return;
    }
    remove(query);
    for (var oldest = byAge.iterator(); bytes + size > maxBytes && oldest.hasNext();) {
      Object old = oldest.next();
      oldest.remove();
      forget(old);
    }
    byQuery.put(query, new Cached(value, lease, size));
    byAge.add(query);
    lease.cached().add(query);
    bytes += size;
  }

  void clear(HeldLease lease) {
    List.copyOf(lease.cached()).forEach(this::remove);
  }

  private void remove(Object query) {
    byAge.remove(query);
    forget(query);
  }

  private void forget(Object query) {
    Cached cached = byQuery.remove(query);
    if (cached != null) {
      cached.lease().cached().remove(query);
      bytes -= cached.bytes();
    }
  }
}
