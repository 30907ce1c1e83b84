package io.synod.metrics;

import io.synod.api.membership.MembershipStatus;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.node.OpenWork;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** What a replica has said about itself; {@code work} is empty if its state machine has failed. */
record ReplicaReading(NodeStatus node, MembershipStatus members, Optional<OpenWork> work) {
  static CompletionStage<ReplicaReading> of(Node node, CompletionStage<NodeStatus> status) {
    CompletionStage<MembershipStatus> members = node.membership().status();
    return CompletableFuture.completedFuture(node).thenCompose(Node::openWork)
        .handle((work, failure) -> Optional.ofNullable(work)).thenCompose(
            work -> status.thenCombine(members, (own, all) -> new ReplicaReading(own, all, work)));
  }

  long silentMembers() {
    return members.memberStatuses().stream().filter(member -> !member.isHeard()
        && !member.reserve() && node.configuration().member(member.id()).isPresent()).count();
  }

  /** How many instances these members are behind at most; empty if none has reported lately. */
  OptionalDouble lag(Predicate<NodeId> which) {
    return members.memberStatuses().stream()
        .filter(member -> which.test(member.id()) && member.isHeard())
        .flatMap(member -> member.decided().stream())
        .mapToDouble(decided -> (double) Math.max(0, node.decided().minus(decided))).max();
  }
}
