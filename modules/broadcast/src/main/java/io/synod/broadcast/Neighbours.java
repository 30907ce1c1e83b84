package io.synod.broadcast;

import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.SitePath;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Says which replicas share a site or a region with this node.
 *
 * @param ofFile has the site of this node while it is no member yet
 */
record Neighbours(NodeId self, Configuration ofFile, Supplier<Configuration> active) {
  /** The replicas that share more of this node's site than that peer does, the nearest first. */
  List<NodeId> nearerThan(NodeId peer) {
    Configuration members = active.get();
    Optional<String> own = members.member(self).or(() -> ofFile.member(self)).flatMap(Member::site);
    ToIntFunction<NodeId> shared = id -> members.member(id).flatMap(Member::site)
        .flatMap(site -> own.map(here -> SitePath.shared(here, site))).orElse(0);
    return members.learners().stream()
        .filter(id -> !id.equals(self) && shared.applyAsInt(id) > shared.applyAsInt(peer))
        .sorted(Comparator.comparingInt(shared).reversed()).toList();
  }
}
