package io.synod.server.resp;

import io.synod.api.replication.ReadMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The {@link BatchSender}s of one connection, one for each shard that it uses. They work in
 * rounds: all send their batches together, and the next ones are gathered when all are answered.
 * Event loop only.
 */
final class ShardSenders {
  /** A connection that keeps more would need much memory while it is idle. */
  private static final int KEPT_SENDERS = 32;

  private final RespConnection connection;
  private final RespServer server;
  private final SharedWrites writes;
  private final Map<Integer, BatchSender> all = new HashMap<>();
  /** Those with commands that are not answered. */
  private final List<BatchSender> busy = new ArrayList<>();
  /** Requests that arrive together go the same way, so that none overtakes a redirected one. */
  private final Map<Integer, Keyspace.Route> routes = new HashMap<>();
  /** Present at a host. */
  private final Optional<ClientMap> client;
  private ReadMode mode = ReadMode.LINEARIZABLE;
  private int inFlight;

  ShardSenders(RespConnection connection, RespServer server, SharedWrites writes) {
    this.connection = connection;
    this.server = server;
    this.writes = writes;
    this.client = server.keyspace().cluster().map(ClientMap::new);
  }

  /** Only at a host. */
  ClientMap clientMap() {
    return client.orElseThrow();
  }

  /** For a request with a key. */
  Keyspace.Route route(int shard) {
    Keyspace.Route route = routes.get(shard);
    if (route == null) {
      route = server.keyspace().route(shard);
      if (mode == ReadMode.STALE && route instanceof Keyspace.Refused) {
        route = server.keyspace().cluster().flatMap(all -> all.forStaleReads(shard)).orElse(route);
      }
      route = client.isPresent() ? client.get().route(shard, route) : route;
      routes.put(shard, route);
    }
    return route;
  }

  /** The sender for a shard, which from now on uses that replica. */
  BatchSender of(int shard, ServiceState service) {
    BatchSender sender = all.get(shard);
    if (sender == null) {
      sender = new BatchSender(connection, writes, server.config(), server.memory());
      all.put(shard, sender);
    }
    sender.use(service);
    return sender;
  }

  /** Whether one more command may join the next round; otherwise it must wait. */
  boolean accepts(BatchSender sender, long bytes, boolean changes) {
    if (inFlight > 0) {
      inFlight = (int) busy.stream().filter(BatchSender::isSending).count();
    }
    return inFlight == 0 && sender.accepts(bytes, changes);
  }

  void add(BatchSender sender, byte[] command, boolean changes, PendingReply reply) {
    if (sender.isIdle() && !busy.contains(sender)) {
      busy.add(sender);
    }
    sender.add(command, changes, reply);
  }

  boolean isIdle() {
    busy.removeIf(BatchSender::isIdle);
    return busy.isEmpty();
  }

  /** Sets how the following reads without a log entry are answered. */
  void readMode(ReadMode chosen) {
    mode = chosen;
    routes.clear();
  }

  /** Sends what was gathered. */
  void send() {
    routes.clear();
    busy.removeIf(BatchSender::isIdle);
    busy.forEach(sender -> sender.send(mode));
    inFlight = busy.size();
    if (inFlight == 0 && all.size() > KEPT_SENDERS) {
      all.clear();
    }
  }

  /** The first unanswered request is late. */
  void timeOut(PendingReply late, String detail) {
    busy.forEach(sender -> sender.timeOut(late, detail));
    late.outcomeUnknown(detail);
  }

  /** Drops the commands that were not sent yet. */
  void drop() {
    busy.forEach(BatchSender::drop);
  }

  /** The connection is closed. */
  void close() {
    busy.forEach(BatchSender::close);
  }
}
