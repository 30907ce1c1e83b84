package io.synod.tools.torture.fault;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturedShards;
import io.synod.tools.torture.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the first thing that is wrong with hosts that all run. */
record HostHealth(TortureCluster cluster, TorturedShards shards, Workload workload) {
  Optional<String> problem() {
    return first(hosts().map(this::ofHost)).or(this::ofGroups).or(() -> first(hosts().map(
        host -> workload.refusal(host)
            .map(reason -> TortureCluster.id(host) + " accepts no command: " + reason))));
  }

  private Stream<Integer> hosts() {
    return IntStream.range(0, cluster.size()).boxed();
  }

  private static Optional<String> first(Stream<Optional<String>> problems) {
    return problems.filter(Optional::isPresent).findFirst().flatMap(problem -> problem);
  }

  private Optional<String> ofHost(int host) {
    String id = TortureCluster.id(host);
    JsonNode status = cluster.get(host, "/status").orElse(null);
    if (status == null) {
      return Optional.of(id + " does not answer at its admin port");
    } else if (!status.path("problem").isNull()) {
      return Optional.of(id + ": " + status.path("problem").asText());
    }
    int live = status.path("hosts").asInt() - status.path("hostsDown").asInt();
    int groups = status.path("groups").asInt();
    return live == cluster.size() && groups == shards.count() ? Optional.empty()
        : Optional.of(id + " sees only " + live + " hosts and " + groups + " shards");
  }

  private Optional<String> ofGroups() {
    List<JsonNode> groups = shards.groups();
    return groups.size() <= shards.count() ? Optional.of("no host lists all groups")
        : first(groups.stream().map(this::ofGroup));
  }

  private Optional<String> ofGroup(JsonNode group) {
    String name = group.path("name").asText();
    if (!group.path("problems").isEmpty()) {
      return Optional.of(name + ": " + group.path("problems").get(0).asText());
    } else if (group.path("moving").asBoolean()) {
      return Optional.of(
          name + " still moves from " + group.path("leaving") + " to " + group.path("hosts"));
    }
    // With a learner, cheap-paxos and vertical-paxos do not survive the next fault.
    boolean votes = cluster.get(TorturedShards.preferredLeader(group), "/group?group=" + name)
        .filter(seen -> !seen.findValuesAsText("role").contains("learner")).isPresent();
    return votes ? Optional.empty() : Optional.of("not all replicas of " + name + " vote");
  }
}
