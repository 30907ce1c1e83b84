package io.synod.reconfig.change;

import io.synod.api.format.Formats;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.NodeTraits;
import java.util.Map;
import java.util.function.Predicate;

/** Makes the coordinator of a node whose other plugins are those of {@code multi-paxos}. */
final class Coordinators {
  private Coordinators() {}

  static ReconfigurationCoordinator of(
      NodeContext context, ProtocolStack layers, ActiveConfiguration tracker) {
    return of(context, layers, tracker, id -> false);
  }

  static ReconfigurationCoordinator of(NodeContext context, ProtocolStack layers,
      ActiveConfiguration tracker, Predicate<NodeId> leftBehind) {
    ConfigurationRules rules = new ConfigurationRules(
        layers.quorums(), NodeTraits.of(Map.of(), context.settings()).running(layers));
    Formats formats = Formats.ofPeers((peer, feature) -> true);
    return new ReconfigurationCoordinator(context, layers, tracker,
        new MemberInspection(context, rules, tracker, formats), leftBehind, formats);
  }
}
