package io.synod.peers.fitness;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Which replicas can answer commands and reads. A quorum only decides them, so the service needs
 * one of these as well. Learners do not count, because clients need not know them.
 *
 * @param unfit the other members that may lead, with the reasons
 */
public record ServingReplicas(List<NodeId> fit, SortedMap<NodeId, Unfit> unfit) {
  /** Those of a present or a planned configuration. */
  public static ServingReplicas of(Configuration members, Function<NodeId, MemberFacts> facts) {
    ServingReplicas all = new ServingReplicas(new ArrayList<>(), new TreeMap<>());
    members.members().stream().filter(member -> member.role().leads()).forEach(
        member -> Fitness.toServe(facts.apply(member.id()).given(member.role())).ifPresentOrElse(
            reason -> all.unfit.put(member.id(), reason), () -> all.fit.add(member.id())));
    return all;
  }

  /** Those that have the log, but whose state machines are behind it. */
  public List<NodeId> withMachineBehind() {
    return unfit.keySet().stream().filter(id -> unfit.get(id) == Unfit.MACHINE_BEHIND).toList();
  }

  /** Whether a change to that configuration takes one of the fit replicas away. */
  public boolean losesOneIn(Configuration next) {
    return !fit.stream().allMatch(next::mayLead);
  }
}
