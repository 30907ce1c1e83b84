package io.synod.host.replica;

import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.node.leader.HostPreference;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Who should lead a group in the place of its replica {@code here}: the copy that the directory
 * prefers, and any other one while the own machine is sick.
 */
public record LeaderWish(GroupEntry group, NodeId here, Liveness hosts, Predicate<NodeId> reachable)
    implements HostPreference {
  /** The copies that could take over from a leader at that host, as far as the hosts know. */
  public static List<NodeId> successors(GroupEntry group, NodeId host, Liveness hosts) {
    return wanted(group, host, hosts).filter(copy -> hosts.mayLead(copy, group.layout())
        && !group.restarting().equals(Optional.of(copy))).map(Copy::id).toList();
  }

  private static Stream<Copy> wanted(GroupEntry group, NodeId host, Liveness hosts) {
    Stream<Copy> others =
        hosts.conditionOf(host).isSick() ? group.layout().copies().stream() : Stream.empty();
    return Stream.concat(Stream.of(group.layout().preferred()), others).distinct()
        .filter(copy -> !copy.host().equals(host));
  }

  @Override
  public List<NodeId> order() {
    return wanted(group, here, hosts).map(Copy::id).toList();
  }

  @Override
  public boolean isFit(NodeId member) {
    return reachable.test(member) && successors(group, here, hosts).contains(member);
  }
}
