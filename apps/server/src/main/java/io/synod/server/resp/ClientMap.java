package io.synod.server.resp;

import io.synod.api.model.NodeId;
import io.synod.server.kv.Operation;
import io.synod.server.shards.ShardMap;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the client of one connection may believe about the shards that this host has handed over.
 * A cluster client sends a command without a key to the hosts in its map, and fetches a new map
 * only after a redirection. The new host of a shard may be missing from its old one. The client may
 * also have fetched a map over another connection, which this host cannot see. Event loop only.
 */
final class ClientMap {
  private final ShardedKeyspace keyspace;
  private final Handovers handovers;
  private final Map<Integer, Redirection> redirections = new HashMap<>();
  private final Map<Operation, Long> refused = new EnumMap<>(Operation.class);
  /** These three are versions of {@link Handovers}. */
  private long fetched;
  private long scanned;
  private long lastKey;
  private boolean toldDown;

  /** The client was sent away because of that handover, and has or has not come back since. */
  private record Redirection(long lostAt, long nanos, boolean ignored) {}

  ClientMap(ShardedKeyspace keyspace) {
    this.keyspace = keyspace;
    this.handovers = keyspace.handovers();
    this.fetched = handovers.version();
    this.scanned = fetched;
    this.lastKey = fetched;
  }

  /** The client gets the map over this connection. */
  void fetch() {
    handovers.claim(keyspace.own());
    fetched = handovers.version();
    redirections.replaceAll((shard, old) -> new Redirection(old.lostAt(), old.nanos(), false));
  }

  /**
   * Redirects the requests for a shard that was handed over, so that the client fetches the map.
   * This lasts as long as a copy that is not ready holds a request before it sends it back. So the
   * rest of a pipeline goes the same way, and a client that comes back is served.
   */
  Keyspace.Route route(int shard, Keyspace.Route usual) {
    if (usual instanceof Keyspace.Refused down) {
      Optional<ShardMap.Server> beyond = keyspace.beyondPartition(shard);
      if (beyond.isPresent()) {
        return sendAway(down, beyond.get());
      }
    }
    long lostAt = handovers.lostAt(shard);
    lastKey = handovers.version();
    if (lostAt == 0 || lostAt <= fetched && !mayComeWithOldMap(shard, usual)) {
      return usual;
    }
    long now = System.nanoTime();
    long since = redirection(shard).map(Redirection::nanos).orElse(now);
    Keyspace.Route route = now - since < ShardedKeyspace.PATIENCE_NANOS
        ? keyspace.toAnnounced(shard).orElse(usual) : usual;
    redirections.put(shard, new Redirection(lostAt, since, route instanceof Keyspace.Here));
    return route;
  }

  /**
   * Says that the cluster is down, as Redis does. Most clients keep their map after that, so every
   * second answer is a redirection. Requests that have arrived together get the same one.
   */
  private Keyspace.Route sendAway(Keyspace.Refused down, ShardMap.Server beyond) {
    boolean redirects = toldDown;
    Keyspace.Refused answer = redirects ? ShardedKeyspace.moved(beyond, 0) : down;
    return new Keyspace.Refused(slot -> {
      toldDown = !redirects;
      return answer.error().apply(slot);
    }, answer.patienceNanos());
  }

  /**
   * For a connection that is younger than the handover. A client that connects again after each
   * redirection would go round in circles, unless the other copy is known to work.
   */
  private boolean mayComeWithOldMap(int shard, Keyspace.Route usual) {
    return handovers.wasClaimed(shard) && usual instanceof Keyspace.Here here
        && hostOf(shard).filter(here.service()::isLedFrom).isPresent();
  }

  private Optional<Redirection> redirection(int shard) {
    return Optional.ofNullable(redirections.get(shard))
        .filter(last -> last.lostAt() == handovers.lostAt(shard));
  }

  /** The shards that the client may still expect here, and whose new host it may not know. */
  List<Integer> doubtful() {
    Set<NodeId> introduced = redirections.keySet().stream()
        .filter(shard -> redirection(shard).filter(last -> !last.ignored()).isPresent())
        .flatMap(shard -> hostOf(shard).stream()).collect(Collectors.toSet());
    return handovers.after(0).stream().filter(shard -> isIgnored(shard)
        || handovers.lostAt(shard) > fetched
        && hostOf(shard).filter(introduced::contains).isEmpty()).toList();
  }

  private boolean isIgnored(int shard) {
    return redirection(shard).filter(Redirection::ignored).isPresent();
  }

  private Optional<NodeId> hostOf(int shard) {
    return keyspace.announced(shard).map(ShardMap.Server::host);
  }

  /** Whether the client has been idle since the handover, or still sends these keys here. */
  boolean probablyExpects(int shard) {
    return lastKey < handovers.lostAt(shard) || isIgnored(shard);
  }

  /**
   * The version after which a new scan includes the shards that were handed over. A client scans
   * one host after the other, so it may have listed the hosts before it has learned of a handover.
   */
  long scanFrom() {
    return doubtful().stream().mapToLong(shard -> handovers.lostAt(shard) - 1)
        .reduce(scanned, Math::min);
  }

  void scanBegun() {
    scanned = handovers.version();
  }

  /** True once for each handover: a client that has a new map already must be able to go on. */
  boolean refuses(Operation operation, List<Integer> omitted) {
    long latest = omitted.stream().mapToLong(handovers::lostAt).max().orElse(0);
    boolean isNew = latest > refused.getOrDefault(operation, 0L);
    refused.merge(operation, latest, Math::max);
    return isNew;
  }
}
