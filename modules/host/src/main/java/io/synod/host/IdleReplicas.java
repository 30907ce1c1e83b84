package io.synod.host;

import io.synod.api.plugin.FixedLimit;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The quiescent replicas that have a node, those first that have been idle longest. */
final class IdleReplicas {
  /** Longer than a round: a peer that is still awake would start it again at once. */
  private static final FixedLimit LEAST_IDLE_MILLIS = new FixedLimit(5_000, 2_000);
  private static final int UNLOADED_AT_ONCE = 200;
  /** A replica that has refused is left alone for so many times the least idle time. */
  private static final int PAUSES = 6;

  private final HostContext context;
  private final int most;
  private final long leastNanos;
  private final Map<LocalReplica, Long> since = new LinkedHashMap<>();
  private final Map<LocalReplica, Long> askedAt = new LinkedHashMap<>();

  IdleReplicas(HostContext context) {
    this.context = context;
    this.most = context.settings().get(HostSettings.MAX_QUIESCENT);
    this.leastNanos = TimeUnit.MILLISECONDS.toNanos(LEAST_IDLE_MILLIS.in(context.settings()));
  }

  /** Somebody needs that replica, or it has changed. */
  void touch(LocalReplica replica) {
    since.remove(replica);
    askedAt.remove(replica);
    if (replica.running().isPresent() && replica.lastReport().resting()) {
      since.put(replica, context.clock().nanos());
    }
  }

  /** One that refuses does not count for a while, since it may never agree. */
  void unloadSome() {
    long now = context.clock().nanos();
    askedAt.entrySet().stream().takeWhile(asked -> now - asked.getValue() >= PAUSES * leastNanos)
        .map(Map.Entry::getKey).toList().forEach(this::touch);
    Iterator<Map.Entry<LocalReplica, Long>> oldest = since.entrySet().iterator();
    for (int left = Math.min(UNLOADED_AT_ONCE, since.size() - most); left > 0; left--) {
      Map.Entry<LocalReplica, Long> next = oldest.next();
      if (now - next.getValue() < leastNanos) {
        return;
      }
      next.getKey().unload(next.getValue());
      askedAt.put(next.getKey(), now);
      oldest.remove();
    }
  }
}
