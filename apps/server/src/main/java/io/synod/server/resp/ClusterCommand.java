package io.synod.server.resp;

import io.netty.buffer.Unpooled;
import io.synod.api.host.HostInfo;
import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import io.synod.server.kv.Reply;
import io.synod.server.shards.HostLabels;
import io.synod.server.shards.ShardMap;
import io.synod.server.shards.Shards;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers one CLUSTER command. A node of Redis is a master or a replica as a whole, so each host is
 * shown as a master without replicas, with the slots for which it is announced.
 */
final class ClusterCommand {
  private final ShardedKeyspace keyspace;
  private final ClientMap client;
  private final boolean resp3;

  /** Adjacent slots of one host. */
  private record Range(int first, int last, NodeId host, PeerAddress redis) {}

  ClusterCommand(ShardedKeyspace keyspace, ClientMap client, boolean resp3) {
    this.keyspace = keyspace;
    this.client = client;
    this.resp3 = resp3;
  }

  byte[] answer(Words words) {
    String sub = words.keyword(1);
    if (!List.of("SLOTS", "SHARDS", "NODES", "INFO", "MYID", "KEYSLOT").contains(sub)) {
      return Reply.error("ERR unknown subcommand of CLUSTER: SLOTS, SHARDS, NODES, INFO, KEYSLOT,"
          + " MYID; 'synod hosts' and 'synod groups' change the cluster");
    } else if (words.count() != (sub.equals("KEYSLOT") ? 3 : 2)) {
      return Reply.error("ERR wrong number of arguments for 'cluster|"
          + sub.toLowerCase(Locale.ROOT) + "' command");
    } else if (List.of("SLOTS", "SHARDS", "NODES").contains(sub)) {
      client.fetch();
    }
    return switch (sub) {
      case "SLOTS" -> Reply.array(ranges().stream().map(this::slots).toList());
      case "SHARDS" -> shards(ranges());
      case "NODES" -> nodes(ranges());
      case "INFO" -> info(ranges(keyspace::announced));
      case "MYID" -> Reply.bulk(id(keyspace.host().name()));
      default -> Reply.integer(
          KeySlots.of(Unpooled.wrappedBuffer(words.bytes(2)), 0, words.bytes(2).length));
    };
  }

  /** As in Redis, hosts that this one cannot reach keep their slots in its map. */
  private List<Range> ranges() {
    return ranges(shard -> keyspace.announced(shard).or(() -> keyspace.beyondPartition(shard)));
  }

  private List<Range> ranges(IntFunction<Optional<ShardMap.Server>> servers) {
    Shards shards = keyspace.shards();
    List<Range> ranges = new ArrayList<>();
    for (int shard = 0; shard < shards.count(); shard++) {
      ShardMap.Server server = servers.apply(shard).orElse(null);
      if (server != null) {
        int first = shards.firstSlot(shard);
        Range before = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
        if (before != null && before.last() + 1 == first && before.host().equals(server.host())) {
          first = ranges.remove(ranges.size() - 1).first();
        }
        ranges.add(new Range(first, shards.lastSlot(shard), server.host(), server.redis()));
      }
    }
    return ranges;
  }

  private Stream<HostInfo> hosts() {
    return keyspace.host().hosts().stream().filter(host -> HostLabels.redis(host).isPresent());
  }

  private static Stream<Range> of(HostInfo host, List<Range> ranges) {
    return ranges.stream().filter(range -> range.host().equals(host.name()));
  }

  /** Forty hexadecimal digits, as clients expect. */
  private static String id(NodeId host) {
    return LockScripts.sha1(host.name().getBytes(StandardCharsets.UTF_8));
  }

  private byte[] slots(Range range) {
    return Reply.array(List.of(Reply.integer(range.first()), Reply.integer(range.last()),
        Reply.array(List.of(Reply.bulk(ShardedKeyspace.hostOf(range.redis())),
            Reply.integer(range.redis().port()), Reply.bulk(id(range.host())),
            RespArrays.map(List.of(), resp3)))));
  }

  private byte[] shards(List<Range> ranges) {
    return Reply.array(hosts().map(host -> RespArrays.map(List.of(
        Reply.bulk("slots"), Reply.array(of(host, ranges)
            .flatMap(range -> Stream.of(range.first(), range.last()).map(Reply::integer)).toList()),
        Reply.bulk("nodes"), Reply.array(List.of(node(host)))), resp3)).toList());
  }

  private byte[] node(HostInfo host) {
    PeerAddress redis = HostLabels.redis(host).orElseThrow();
    byte[] name = Reply.bulk(ShardedKeyspace.hostOf(redis));
    return RespArrays.map(List.of(Reply.bulk("id"), Reply.bulk(id(host.name())),
        Reply.bulk("port"), Reply.integer(redis.port()), Reply.bulk("ip"), name,
        Reply.bulk("endpoint"), name, Reply.bulk("role"), Reply.bulk("master"),
        Reply.bulk("replication-offset"), Reply.integer(0),
        Reply.bulk("health"), Reply.bulk(host.live() ? "online" : "failed")), resp3);
  }

  private byte[] nodes(List<Range> ranges) {
    return RespArrays.text(hosts().map(host -> id(host.name()) + " "
        + ShardedKeyspace.endpoint(HostLabels.redis(host).orElseThrow())
        + "@" + host.address().port()
        + (host.name().equals(keyspace.host().name()) ? " myself,master" : " master")
        + (host.live() ? " - 0 0 0 connected" : ",fail - 0 0 0 disconnected")
        + of(host, ranges).map(range -> " " + range.first() + "-" + range.last())
            .collect(Collectors.joining()) + "\n").collect(Collectors.joining()), resp3);
  }

  private byte[] info(List<Range> ranges) {
    int served = ranges.stream().mapToInt(range -> range.last() - range.first() + 1).sum();
    return RespArrays.text(String.join("\r\n",
        "cluster_state:" + (served == Shards.SLOTS ? "ok" : "fail"),
        "cluster_slots_assigned:" + served, "cluster_slots_ok:" + served,
        "cluster_slots_pfail:0", "cluster_slots_fail:" + (Shards.SLOTS - served),
        "cluster_known_nodes:" + hosts().count(),
        "cluster_size:" + ranges.stream().map(Range::host).distinct().count(),
        "cluster_current_epoch:0", "cluster_my_epoch:0", ""), resp3);
  }
}
