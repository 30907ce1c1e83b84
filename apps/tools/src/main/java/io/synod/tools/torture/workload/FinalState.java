package io.synod.tools.torture.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.replication.ReadMode;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.cluster.Wait;
import io.synod.testkit.linearizability.Operation;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturedShards;
import io.synod.tools.torture.workload.KeyRing.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what the cluster has at the end. */
final class FinalState {
  private static final int KEYS_PER_READ = 100;
  private static final int READER = -1;
  private static final Duration ANSWER = Duration.ofSeconds(10);
  private static final long PAUSE_MILLIS = 200;

  private final String transport;
  private final List<PeerAddress> nodes;
  private final Duration timeLimit;
  private final Optional<TorturedShards> shards;

  FinalState(TortureCluster cluster, Duration timeLimit) {
    this(cluster.transport(), cluster.addresses(), timeLimit, cluster.shards());
  }

  /** The addresses of single nodes for the Java client, with the usual transport. */
  FinalState(List<PeerAddress> nodes, Duration timeLimit) {
    this("netty", nodes, timeLimit, Optional.empty());
  }

  private FinalState(String transport, List<PeerAddress> nodes, Duration timeLimit,
      Optional<TorturedShards> shards) {
    this.transport = transport;
    this.shards = shards;
    this.nodes = nodes;
    this.timeLimit = timeLimit;
  }

  /** One more read of every key that clients have used; empty if the cluster does not answer. */
  Optional<List<Operation>> read(List<Operation> history) {
    List<Operation> reads = new ArrayList<>();
    try (Session session =
        new JavaSession(transport, nodes, ReadMode.LINEARIZABLE, timeLimit, shards)) {
      for (List<String> some : portions(history)) {
        long invoked = System.nanoTime();
        Answer answer = session.call(
            Stream.concat(Stream.of("MGET"), some.stream()).toArray(String[]::new));
        if (!(answer instanceof Answer.Done done)) {
          return Optional.empty();
        }
        List<?> values = (List<?>) done.value();
        for (int j = 0; j < some.size(); j++) {
          reads.add(Operation.read(READER, some.get(j), value(some.get(j), values.get(j)), invoked,
              System.nanoTime()));
        }
      }
    }
    return Optional.of(reads);
  }

  /** The keys of one portion are in one shard. */
  private List<List<String>> portions(List<Operation> history) {
    List<List<String>> portions = new ArrayList<>();
    history.stream().map(Operation::key).distinct().sorted()
        .collect(Collectors.groupingBy(key -> shards.map(all -> all.groupOf(key)).orElse("")))
        .values().forEach(keys -> {
          for (int i = 0; i < keys.size(); i += KEYS_PER_READ) {
            portions.add(keys.subList(i, Math.min(keys.size(), i + KEYS_PER_READ)));
          }
        });
    return portions;
  }

  /** Lets each shard compare its copies; returns what is wrong after some tries. */
  List<String> differences(TortureCluster hosts) throws InterruptedException {
    return Wait.until(timeLimit, PAUSE_MILLIS, () -> {
      List<JsonNode> groups = shards.orElseThrow().groups();
      return groups.size() <= shards.get().count() ? List.of("no host lists all shards at the end")
          : groups.stream().limit(groups.size() - 1L) // the last is the master
              .flatMap(group -> difference(hosts, group).stream()).toList();
    }, List::isEmpty);
  }

  private static Optional<String> difference(TortureCluster hosts, JsonNode group) {
    String name = group.path("name").asText();
    try {
      JsonNode result = hosts.admin(TorturedShards.preferredLeader(group))
          .post("/verify?group=" + name, new byte[0], ANSWER);
      return result.path("verdict").asText().equals("equal") ? Optional.empty()
          : Optional.of("the replicas of " + name + ": " + result.path("summary").asText());
    } catch (CommandFailedException e) {
      return Optional.of("the replicas of " + name + " cannot be compared: " + e.getMessage());
    }
  }

  private static Object value(String key, Object reply) {
    String kind = key.substring(0, key.indexOf('-')).toUpperCase(Locale.ROOT);
    return LoadClient.value(Kind.valueOf(kind), reply);
  }

  /**
   * The digest of the state of each member, or why a member did not tell it; these texts differ.
   * Waits until all are equal, because commands with an unknown outcome may still arrive.
   */
  Map<String, String> digests(List<Integer> members) throws InterruptedException {
    return Wait.until(timeLimit, PAUSE_MILLIS, () -> digestsNow(members),
        digests -> digests.values().stream().distinct().count() <= 1);
  }

  private Map<String, String> digestsNow(List<Integer> members) {
    Map<String, String> digests = new TreeMap<>();
    Duration answerTime = timeLimit.compareTo(ANSWER) < 0 ? timeLimit : ANSWER;
    for (int node : members) {
      try (Session session = new JavaSession(transport,
          List.of(nodes.get(node)), ReadMode.STALE, answerTime)) {
        Answer answer = session.call("DIGEST");
        String id = TortureCluster.id(node);
        digests.put(id, answer instanceof Answer.Done done ? done.value().toString()
            : "unknown state of " + id + ": " + answer);
      }
    }
    return digests;
  }
}
