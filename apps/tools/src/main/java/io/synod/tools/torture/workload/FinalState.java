package io.synod.tools.torture.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.replication.ReadMode;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.cluster.Wait;
import io.synod.testkit.linearizability.Operation;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturedShards;
import io.synod.tools.workload.Answer;
import io.synod.tools.workload.FinalReads;
import io.synod.tools.workload.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads what the cluster has at the end. */
final class FinalState {
  private static final Duration ANSWER = Duration.ofSeconds(10);
  private static final long PAUSE_MILLIS = 200;

  private final JavaClients clients;
  private final List<PeerAddress> nodes;
  private final Duration timeLimit;

  FinalState(JavaClients clients, List<PeerAddress> nodes, Duration timeLimit) {
    this.clients = clients;
    this.nodes = nodes;
    this.timeLimit = timeLimit;
  }

  /** One more read of every key that clients have used; empty if the cluster does not answer. */
  Optional<List<Operation>> read(List<Operation> history) {
    try (Session session = clients.session(nodes, ReadMode.LINEARIZABLE, timeLimit)) {
      return FinalReads.of(
          history, session, key -> clients.shards().map(all -> all.groupOf(key)).orElse(""));
    }
  }

  /** Lets each shard compare its copies; returns what is wrong after some tries. */
  List<String> differences(TortureCluster hosts) throws InterruptedException {
    TorturedShards shards = clients.shards().orElseThrow();
    return Wait.until(timeLimit, PAUSE_MILLIS, () -> {
      List<JsonNode> groups = shards.groups();
      return groups.size() <= shards.count() ? List.of("no host lists all shards at the end")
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
      try (Session session =
          clients.session(List.of(nodes.get(node)), ReadMode.STALE, answerTime)) {
        Answer answer = session.call("DIGEST");
        String id = TortureCluster.id(node);
        digests.put(id, answer instanceof Answer.Done done ? done.value().toString()
            : "unknown state of " + id + ": " + answer);
      }
    }
    return digests;
  }
}
