package io.synod.host;

import io.synod.api.plugin.FixedLimit;
import io.synod.host.replica.Unloaded;
import io.synod.peers.timing.Schedule;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The quiescent replicas that have a node, those first that have been idle longest. */
final class IdleReplicas {
  /** Longer than a round: a peer that is still awake would start it again at once. */
  private static final FixedLimit LEAST_IDLE_MILLIS = new FixedLimit(5_000, 2_000);
  /** The same while the heap is short: as little as outlasts the round of a peer. */
  private static final long FOR_ROOM_NANOS = 2 * Schedule.STEADY_ROUND_NANOS;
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
  void unloadSome(Unloaded.Terms terms) {
    long now = context.clock().nanos();
    askedAt.entrySet().stream().takeWhile(asked -> now - asked.getValue() >= PAUSES * leastNanos)
        .map(Map.Entry::getKey).toList().forEach(this::touch);
    Iterator<Map.Entry<LocalReplica, Long>> oldest = since.entrySet().iterator();
    for (int left = Math.min(UNLOADED_AT_ONCE, since.size() - most); left > 0; left--) {
      Map.Entry<LocalReplica, Long> next = oldest.next();
      if (now - next.getValue() < leastNanos) {
        return;
      }
      next.getKey().unload(next.getValue(), terms);
      askedAt.put(next.getKey(), now);
      oldest.remove();
    }
  }

  /** Asks those with large states to unload, however few replicas the host has. */
  void makeRoom(Unloaded.Terms terms) {
    StateRoom room = context.environment().room();
    long excess = room.excess();
    if (excess <= 0) {
      return;
    }
    long now = context.clock().nanos();
    Map<LocalReplica, Long> candidates = new LinkedHashMap<>(since);
    candidates.putAll(askedAt);
    for (Map.Entry<LocalReplica, Long> next : candidates.entrySet()) {
      LocalReplica replica = next.getKey();
      long bytes = room.bytesOf(replica.copy().number());
      if (excess > 0 && bytes > StateRoom.SMALL_BYTES && now - next.getValue() >= FOR_ROOM_NANOS) {
        replica.unload(now - FOR_ROOM_NANOS, terms);
        excess -= bytes;
        since.remove(replica);
        askedAt.remove(replica);
        askedAt.put(replica, now);
      }
    }
  }
}
