package io.synod.testkit.simulator.layer;

import io.synod.api.consensus.AbstractConsensus;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.RoundBasedRegister;
import java.util.List;

/** A second consensus. It ignores the modes of eras, and reads again after a few writes. */
final class RereadingConsensus implements Plugins.Consensus {
  private static final int WRITES_PER_READ = 8;

  @Override
  public String name() {
    return "rereading";
  }

  @Override
  public String description() {
    return "reads again after a few writes";
  }

  @Override
  public RoundBasedConsensus create(
      NodeContext context, RoundBasedRegister register, ConfigurationSource configurations) {
    return new AbstractConsensus(context.self(), context.incarnation(), register, configurations) {
      private int left;

      /** No proposal may follow votes that are not decided, so those get a round of their own. */
      @Override
      protected List<Value> onRead(List<Value> found) {
        left = found.isEmpty() ? WRITES_PER_READ : 0;
        return found;
      }

      @Override
      protected void onProposals(boolean justRead) {
        for (; left > 0 && !proposals().isEmpty(); left--) {
          write(proposals().remove());
        }
        if (!isWriting()) {
          readAgain();
        }
      }
    };
  }
}
