package io.synod.consensus;

import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.model.ConsensusMode;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.RoundBasedRegister;
import java.util.Optional;

/** Creates the proposer for both options, which differ only in the mode. */
public abstract class AbstractConsensusPlugin implements Plugins.Consensus {
  private final ConsensusMode mode;

  AbstractConsensusPlugin(ConsensusMode mode) {
    this.mode = mode;
  }

  @Override
  public final Optional<ConsensusMode> mode() {
    return Optional.of(mode);
  }

  @Override
  public final RoundBasedConsensus create(
      NodeContext context, RoundBasedRegister register, ConfigurationSource configurations) {
    return new Proposer(context.self(), context.incarnation(), register, configurations, mode);
  }
}
