package io.synod.testkit.contracts;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.election.fixed.FixedPlugin;
import io.synod.election.lease.LeaseElectionPlugin;
import io.synod.election.omega.LowestIdPlugin;
import io.synod.election.omega.OmegaPlugin;
import io.synod.election.omega.QuorumConnectedPlugin;
import io.synod.election.omega.RoundTripPlugin;
import io.synod.election.omega.UnstableProcessesPlugin;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

@Tag("simulation")
class ElectionPluginsContractTest {
  @Nested
  class Omega extends BuiltIn {
    @Override
    protected Plugins.Election plugin() {
      return new OmegaPlugin();
    }
  }

  @Nested
  class OmegaConfirmedByItself extends Unconfirmed {
    @Override
    protected Plugins.Election plugin() {
      return new OmegaPlugin();
    }

    @Override
    protected Settings settings() {
      return Settings.DEFAULTS.with(OmegaPlugin.CONFIRM, "self");
    }
  }

  @Nested
  class UnstableProcesses extends BuiltIn {
    @Override
    protected Plugins.Election plugin() {
      return new UnstableProcessesPlugin();
    }
  }

  @Nested
  class QuorumConnected extends BuiltIn {
    @Override
    protected Plugins.Election plugin() {
      return new QuorumConnectedPlugin();
    }
  }

  @Nested
  class Lease extends BuiltIn {
    @Override
    protected Plugins.Election plugin() {
      return new LeaseElectionPlugin();
    }
  }

  @Nested
  class Plain extends Unconfirmed {
    @Override
    protected Plugins.Election plugin() {
      return new LowestIdPlugin();
    }
  }

  @Nested
  class RoundTrip extends Unconfirmed {
    @Override
    protected Plugins.Election plugin() {
      return new RoundTripPlugin();
    }
  }

  @Nested
  class Fixed extends Unconfirmed {
    @Override
    protected Plugins.Election plugin() {
      return new FixedPlugin();
    }

    @Override
    protected Settings settings() {
      return Settings.DEFAULTS.with(FixedPlugin.LEADER, "n1");
    }

    @Override
    protected boolean replacesLeaders() {
      return false;
    }
  }

  /** The simulator runs these elections too, so a few seeds for each size are enough. */
  abstract static class BuiltIn extends ElectionContract {
    @Override
    int seeds() {
      return Integer.getInteger("seeds", 12);
    }
  }

  /** Elections in which each process decides by the messages that it receives itself. */
  abstract static class Unconfirmed extends BuiltIn {
    @Override
    protected boolean confirmedByMajority() {
      return false;
    }
  }
}
