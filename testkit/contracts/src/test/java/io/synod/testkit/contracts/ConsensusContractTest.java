package io.synod.testkit.contracts;

import io.synod.api.plugin.Plugins;
import io.synod.consensus.ClassicPaxosPlugin;
import io.synod.consensus.MultiPaxosPlugin;
import io.synod.quorum.DisklessPlugin;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

class ConsensusContractTest {
  @Nested
  class Classic extends ConsensusContract {
    @Override
    protected Plugins.Consensus plugin() {
      return new ClassicPaxosPlugin();
    }
  }

  @Tag("simulation")
  @Nested
  class OverDisklessQuorums extends ConsensusContract {
    @Override
    protected Plugins.Consensus plugin() {
      return new MultiPaxosPlugin();
    }

    @Override
    protected Plugins.Quorum quorum() {
      return new DisklessPlugin();
    }
  }

  @Nested
  class Fast extends ConsensusContract {
    @Override
    protected Plugins.Consensus plugin() {
      return new MultiPaxosPlugin();
    }
  }
}
