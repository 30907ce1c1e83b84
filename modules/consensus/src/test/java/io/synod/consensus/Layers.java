package io.synod.consensus;

import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.quorum.MajorityPlugin;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.register.AcceptorKind;
import java.util.function.Function;

/** The parts of a node that a test can choose. */
record Layers(
    AcceptorKind kind, Plugins.Quorum quorum,
    Function<NodeContext, ConfigurationSource> authority) {
  static final Layers MULTI_PAXOS = new Layers(
      AcceptorKind.STABLE, new MajorityPlugin(),
      context -> new LogReconfigPlugin().create(context));

  Function<Configuration, QuorumSystem> quorums() {
    return new Quorums(named -> quorum);
  }
}
