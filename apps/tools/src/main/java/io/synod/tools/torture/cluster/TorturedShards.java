package io.synod.tools.torture.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.server.shards.Shards;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import redis.clients.jedis.util.JedisClusterCRC16;

/** The shards of servers that run as hosts, and what their admin ports say about them. */
public final class TorturedShards {
  private final TortureCluster cluster;
  private final Shards shards;
  private final List<String> tags;

  TorturedShards(TortureCluster cluster, Shards shards) {
    this.cluster = cluster;
    this.shards = shards;
    this.tags = IntStream.range(0, shards.count()).mapToObj(this::tagOf).toList();
  }

  private String tagOf(int shard) {
    return IntStream.iterate(0, i -> i + 1).mapToObj(i -> "{" + i + "}")
        .filter(tag -> groupOf(tag).equals(Shards.name(shard))).findFirst().orElseThrow();
  }

  /** The group that has this key. */
  public String groupOf(String key) {
    return Shards.name(shards.of(JedisClusterCRC16.getSlot(key)));
  }

  /** A key for each shard, which begins with this text. */
  List<String> keys(String start) {
    return tags.stream().map(tag -> start + tag).toList();
  }

  public int count() {
    return shards.count();
  }

  /** All groups, that of the master last, as the first host that answers sees them. */
  public List<JsonNode> groups() {
    List<JsonNode> groups = new ArrayList<>();
    anywhere("/groups?order=name&limit=" + Shards.MAX)
        .ifPresent(page -> page.path("groups").forEach(groups::add));
    anywhere("/hosts").map(page -> page.path("master")).filter(JsonNode::isObject)
        .ifPresent(groups::add);
    return groups;
  }

  /** The hosts that are being drained, or are empty because of that. */
  public List<Integer> drained() {
    List<Integer> drained = new ArrayList<>();
    anywhere("/hosts").ifPresent(page -> page.path("hosts").forEach(host -> {
      if (host.path("draining").asBoolean()) {
        drained.add(TortureCluster.index(host.path("name").asText()));
      }
    }));
    return drained;
  }

  private Optional<JsonNode> anywhere(String path) {
    return IntStream.range(0, cluster.size()).mapToObj(host -> cluster.get(host, path))
        .filter(Optional::isPresent).findFirst().flatMap(answer -> answer);
  }

  /** The hosts that should have a copy of a group. */
  public static List<Integer> hosts(JsonNode group) {
    List<Integer> hosts = new ArrayList<>();
    group.path("hosts").forEach(name -> hosts.add(TortureCluster.index(name.asText())));
    return hosts;
  }

  public static int preferredLeader(JsonNode group) {
    return TortureCluster.index(group.path("preferredLeader").asText());
  }

  /** For the report, in the form of a node's status: who leads the master, and who has copies. */
  Optional<JsonNode> status(int host) {
    return cluster.get(host, "/hosts").map(page -> {
      ObjectNode status = JsonNodeFactory.instance.objectNode().put("leading",
          page.path("master").path("leader").asText().equals(TortureCluster.id(host)));
      page.path("hosts").forEach(each -> {
        if (each.path("copies").asInt() > 0) {
          status.withArray("members").addObject()
              .put("id", each.path("name").asText()).put("role", "acceptor");
        }
      });
      return status;
    });
  }
}
