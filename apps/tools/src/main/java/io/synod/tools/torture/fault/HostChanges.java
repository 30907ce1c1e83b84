package io.synod.tools.torture.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturePlan;
import io.synod.tools.torture.cluster.TorturedShards;
import io.synod.tools.torture.report.Timeline;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** An operator who in turn drains a host, moves a copy, resumes the host, and moves another. */
final class HostChanges extends Operator {
  static final String PATH = "/change";

  private final TorturedShards shards;
  private int next;

  HostChanges(TortureCluster cluster, Timeline timeline, TorturePlan plan) {
    super(cluster, timeline, plan);
    this.shards = cluster.shards().orElseThrow();
  }

  @Override
  public CompletableFuture<Void> begin() {
    List<Integer> all = IntStream.range(0, cluster.size()).boxed().toList();
    List<Integer> drained = shards.drained();
    if (next++ % 2 == 0) {
      String kind = drained.isEmpty() ? "drain" : "resume";
      String host = TortureCluster.id(any(drained.isEmpty() ? all : drained));
      return request(any(all), PATH, bytes(change(kind).put("host", host)), kind + " " + host);
    }
    List<JsonNode> groups = shards.groups();
    if (groups.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    JsonNode group = any(groups);
    List<Integer> copies = TorturedShards.hosts(group);
    int from = any(copies);
    List<Integer> free = all.stream()
        .filter(host -> !copies.contains(host) && !drained.contains(host)).toList();
    int to = free.isEmpty() ? from : any(free);
    return request(any(all), PATH, move(group, from, to), "move " + group.path("name").asText()
        + " from " + TortureCluster.id(from) + " to " + TortureCluster.id(to));
  }

  /** With the same host twice, it makes the copy again. */
  static byte[] move(JsonNode group, int from, int to) {
    return bytes(change("move").put("group", group.path("name").asText())
        .put("from", TortureCluster.id(from)).put("to", TortureCluster.id(to)));
  }

  private static ObjectNode change(String kind) {
    return JsonNodeFactory.instance.objectNode().put("kind", kind);
  }

  private static byte[] bytes(ObjectNode change) {
    return change.toString().getBytes(StandardCharsets.UTF_8);
  }
}
