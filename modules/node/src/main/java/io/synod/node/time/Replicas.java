package io.synod.node.time;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.reconfig.ConfigurationSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The members that keep the state machine. Only their clocks count. */
record Replicas(ConfigurationSource configurations, Function<Configuration, QuorumSystem> quorums) {
  Configuration active() {
    return configurations.activeConfiguration();
  }

  List<NodeId> all() {
    return active().learners();
  }

  int majority() {
    return all().size() / 2 + 1;
  }

  Set<NodeId> presentAndFormer() {
    Set<NodeId> both = new TreeSet<>(all());
    eraBefore().flatMap(configurations::known)
        .ifPresent(configuration -> both.addAll(configuration.learners()));
    return both;
  }

  Era era() {
    return configurations.active();
  }

  Optional<Era> eraBefore() {
    long active = era().number();
    return active == 0 ? Optional.empty() : Optional.of(new Era(active - 1));
  }

  /** Whether these replicas are a quorum together with the acceptors that are not replicas. */
  boolean areQuorum(Collection<NodeId> answered) {
    Set<NodeId> there = new TreeSet<>(active().acceptors());
    there.removeAll(all());
    there.addAll(answered);
    return quorums.apply(active()).isReadQuorum(there);
  }
}
