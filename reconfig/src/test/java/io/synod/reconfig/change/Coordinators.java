package io.synod.reconfig.change;

import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.NodeTraits;
import java.util.Map;

/** Makes the coordinator of a node whose other plugins are those of {@code multi-paxos}. */
final class Coordinators {
  private Coordinators() {}

  static ReconfigurationCoordinator of(
      NodeContext context, ProtocolStack layers, ActiveConfiguration tracker) {
    ConfigurationRules rules = new ConfigurationRules(
        layers.quorums(), NodeTraits.of(Map.of(), context.settings()).running(layers));
    return new ReconfigurationCoordinator(
        context, layers, tracker, new MemberInspection(context, rules, tracker, id -> true));
  }
}
