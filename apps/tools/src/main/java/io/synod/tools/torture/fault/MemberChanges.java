package io.synod.tools.torture.fault;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.ChangeRequest;
import io.synod.api.membership.Change;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Slot;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturePlan;
import io.synod.tools.torture.report.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** An operator who changes the leader, the members, the quorums and the consensus mode in turn. */
final class MemberChanges extends Operator {
  private static final String MAJORITY = "majority";

  private enum Kind { LEADER, REPLACE, QUORUM, MODE, ADD }

  private final String mode;
  private final List<Kind> kinds;
  private int next;

  MemberChanges(TortureCluster cluster, Timeline timeline, TorturePlan plan) {
    super(cluster, timeline, plan);
    this.mode = plan.subject().setting(Slot.CONSENSUS);
    this.kinds = new ArrayList<>(List.of(Kind.values()));
    if (!plan.subject().setting(Slot.QUORUM).equals(MAJORITY)) {
      kinds.remove(Kind.QUORUM); // the variant needs its quorums
    }
  }

  @Override
  public CompletableFuture<Void> begin() {
    return cluster.newestStatus().map(this::begin)
        .orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  private CompletableFuture<Void> begin(JsonNode status) {
    List<Integer> replicas = TortureCluster.replicas(status);
    int at = any(replicas);
    Optional<Integer> free = free(TortureCluster.members(status));
    Kind kind = free.isEmpty() ? Kind.REPLACE : kinds.get(next++ % kinds.size());
    if (kind == Kind.LEADER) {
      String leader = status.path("leader").asText();
      String to = TortureCluster.id(any(replicas.stream()
          .filter(replica -> !TortureCluster.id(replica).equals(leader)).toList()));
      return request(at, "/leader?to=" + to, new byte[0], "leader " + to);
    }
    Change change = change(kind, status, free);
    return request(at, "/members", new ChangeRequest(Optional.empty(), change).toJson(),
        change.text());
  }

  private Optional<Integer> free(List<Integer> members) {
    return IntStream.range(0, cluster.size()).boxed()
        .filter(node -> !members.contains(node)).findFirst();
  }

  private Change change(Kind kind, JsonNode status, Optional<Integer> free) {
    List<Integer> members = TortureCluster.members(status);
    return switch (kind) {
      case QUORUM -> new Change.Quorum(
          status.path("quorum").asText().equals(MAJORITY) ? "flexible:read=2" : MAJORITY);
      case MODE -> new Change.Mode(
          ConsensusMode.parse(status.path("mode").asText(mode)) == ConsensusMode.FAST
              ? ConsensusMode.CLASSIC : ConsensusMode.FAST);
      case ADD -> new Change.Add(cluster.seat(free.orElseThrow()));
      default -> free.<Change>map(
          node -> new Change.Replace(replaceable(members), cluster.seat(node)))
          .orElseGet(() -> new Change.Remove(replaceable(members)));
    };
  }

  /** With sites, the further server stands only for a member of its own. */
  private NodeId replaceable(List<Integer> members) {
    List<Integer> nodes = members.stream()
        .filter(member -> cluster.seat(member).role() != Role.AUXILIARY)
        .filter(member -> cluster.seat(member).site().equals(cluster.seat(0).site())).toList();
    return NodeId.of(TortureCluster.id(nodes.get(random.nextInt(nodes.size()))));
  }
}
