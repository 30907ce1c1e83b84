package io.synod.testkit.contracts;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.broadcast.BroadcastSettings;
import io.synod.broadcast.PipelinedBroadcastPlugin;
import io.synod.quorum.DisklessPlugin;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

class BroadcastContractTest {
  @Nested
  class Pipelined extends BroadcastContract {
    @Override
    protected Plugins.Broadcast plugin() {
      return new PipelinedBroadcastPlugin();
    }
  }

  @Tag("simulation")
  @Nested
  class OverDisklessQuorums extends BroadcastContract {
    @Override
    protected Plugins.Broadcast plugin() {
      return new PipelinedBroadcastPlugin();
    }

    @Override
    protected Plugins.Quorum quorum() {
      return new DisklessPlugin();
    }
  }

  @Tag("simulation")
  @Nested
  class OneAfterTheOtherWithForcedDelivery extends BroadcastContract {
    @Override
    protected Plugins.Broadcast plugin() {
      return new PipelinedBroadcastPlugin();
    }

    @Override
    protected Settings settings() {
      return Settings.DEFAULTS.with(BroadcastSettings.WINDOW, 1)
          .with(BroadcastSettings.FORCED_DELIVERY, true);
    }
  }
}
