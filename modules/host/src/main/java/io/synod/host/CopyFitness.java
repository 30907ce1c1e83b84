package io.synod.host;

import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.replica.Condition;
import io.synod.host.replica.Liveness;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.MemberFacts;
import java.util.List;
import java.util.Map;

/** Asks {@link Fitness} about copies, by what their hosts and the directory say. */
record CopyFitness(Entries entries, Liveness hosts) {
  /** The hosts of the copies that a smaller group should give up, the worst one first. */
  List<NodeId> unfitHosts(GroupEntry group) {
    return group.layout().copies().stream()
        .flatMap(copy -> Fitness.toKeep(factsOf(copy)).map(why -> Map.entry(copy.host(), why))
            .stream())
        .sorted(Map.Entry.comparingByValue()).map(Map.Entry::getKey).toList();
  }

  private MemberFacts factsOf(Copy copy) {
    Condition condition = hosts.conditionOf(copy.host());
    return new MemberFacts(Role.ACCEPTOR,
        hosts.live().contains(copy.host()) && entries.exists(copy), false, condition.disk(),
        condition.isFit(copy) ? MemberFacts.Log.CAUGHT_UP : MemberFacts.Log.BEHIND, true,
        condition.extent() == Condition.Extent.DAMAGED, false, MemberFacts.Machine.KEEPS_UP,
        entries.host(copy.host()).filter(host -> host.duty() == HostEntry.Duty.DRAINING)
            .isPresent());
  }
}
