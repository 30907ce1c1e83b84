package io.synod.node.status;

import io.synod.api.membership.ChangePlan.FaultTolerance;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.fitness.ServingReplicas;
import io.synod.reconfig.rules.ConfigurationRules;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The further failures that the cluster survives, as this node sees it. Loop thread only. */
final class PresentTolerance {
  private final ConfigurationRules rules;
  /** The search tries many sets, so it is repeated only when the situation has changed. */
  private Situation searched;
  private FaultTolerance found;

  private record Situation(
      List<Configuration> eras, List<NodeId> available, List<NodeId> behind,
      List<NodeId> confirming, Optional<NodeId> leader) {}

  PresentTolerance(ConfigurationRules rules) {
    this.rules = rules;
  }

  FaultTolerance of(Configuration active, Optional<Configuration> pending,
      List<MemberStatus> members, MemberFacts.Source facts, Optional<NodeId> leader) {
    Situation now = new Situation(Stream.concat(Stream.of(active), pending.stream()).toList(),
        members.stream().map(MemberStatus::id)
            .filter(id -> Fitness.forQuorum(facts.factsOf(id)).isEmpty()).toList(),
        ServingReplicas.of(active, facts::factsOf).withMachineBehind(),
        members.stream().filter(MemberStatus::confirmsRestart).map(MemberStatus::id).toList(),
        leader);
    if (!now.equals(searched)) {
      searched = now;
      found = now.eras().stream()
          .map(era -> rules.tolerance(era)
              .with(now.available()::contains, now.behind(), now.confirming(), now.leader()))
          .min(Comparator.comparingInt(FaultTolerance::tolerates)).orElseThrow();
    }
    return found;
  }
}
