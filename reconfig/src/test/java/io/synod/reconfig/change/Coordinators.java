package io.synod.reconfig.change;

import io.synod.api.format.Formats;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.peers.fitness.LogHistory;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.fitness.ReplicaComparison;
import io.synod.peers.timing.Durations;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.NodeTraits;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Makes the coordinator of a node whose other plugins are those of {@code multi-paxos}. */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
final class Coordinators {
  private Coordinators() {}

  static ReconfigurationCoordinator of(
      NodeContext context, ProtocolStack layers, ActiveConfiguration tracker) {
    return of(context, layers, tracker, id -> false, new Compared());
  }

  static ReconfigurationCoordinator of(NodeContext context, ProtocolStack layers,
      ActiveConfiguration tracker, Predicate<NodeId> leftBehind, Compared compared) {
    ConfigurationRules rules = new ConfigurationRules(
        layers.quorums(), NodeTraits.of(Map.of(), context.settings()).running(layers));
    Formats formats = Formats.ofPeers((peer, feature) -> true);
    return new ReconfigurationCoordinator(context, layers, tracker,
        new MemberInspection(context, rules, tracker, formats),
        new NodeServices(new Facts(layers, tracker, leftBehind), (staying, because) -> {
          Optional<NodeId> best = staying.stream().max(Comparator.comparing(tracker::decided));
          best.ifPresent(layers.election()::transferTo);
          return best;
        }, compared, id -> Optional.empty()), formats);
  }

  /** All replicas are alike, unless a test says otherwise. */
  static final class Compared implements ReplicaComparison, ReplicaComparison.Round {
    Optional<String> earlier = Optional.empty();
    Optional<String> now = Optional.empty();

    @Override
    public Optional<String> objection(Configuration wanted, List<NodeId> newcomers) {
      return earlier;
    }

    @Override
    public Optional<String> objection() {
      return now;
    }

    @Override
    public ReplicaComparison.Round compare(Configuration wanted, List<NodeId> newcomers) {
      return this;
    }

    @Override
    public boolean isDone() {
      return true;
    }
  }

  /** Those of members with good disks, from the reports that the test gives the broadcast. */
  private static final class Facts implements MemberFacts.Source {
    private final ProtocolStack layers;
    private final ActiveConfiguration tracker;
    private final Predicate<NodeId> leftBehind;
    private final LogHistory<InstanceId> history;

    Facts(ProtocolStack layers, ActiveConfiguration tracker, Predicate<NodeId> leftBehind) {
      this.layers = layers;
      this.tracker = tracker;
      this.leftBehind = leftBehind;
      this.history = new LogHistory<>(layers.context().clock(), Durations.WATCH);
    }

    @Override
    public MemberFacts factsOf(NodeId id) {
      return factsSince(id, Durations.WATCH);
    }

    @Override
    public MemberFacts factsSince(NodeId id, long nanosAgo) {
      history.add(layers.broadcast().decided());
      InstanceId due = history.ago(Math.min(nanosAgo, Durations.WATCH)).orElseThrow();
      MemberFacts.Log log = leftBehind.test(id) ? MemberFacts.Log.LEFT_BEHIND
          : tracker.decided(id).before(due) ? MemberFacts.Log.BEHIND : MemberFacts.Log.CAUGHT_UP;
      return new MemberFacts(Role.ACCEPTOR, tracker.detector().isAlive(id), false,
          MemberFacts.Disk.GOOD, log, true, false, false, MemberFacts.Machine.KEEPS_UP, false);
    }
  }
}
