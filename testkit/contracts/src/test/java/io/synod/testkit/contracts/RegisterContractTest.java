package io.synod.testkit.contracts;

import io.synod.api.plugin.Plugins;
import io.synod.quorum.DisklessPlugin;
import io.synod.register.StableRegisterPlugin;
import io.synod.register.VolatileRegisterPlugin;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

class RegisterContractTest {
  @Nested
  class Stable extends RegisterContract {
    @Override
    protected Plugins.Register plugin() {
      return new StableRegisterPlugin();
    }
  }

  @Nested
  class Volatile extends RegisterContract {
    @Override
    protected Plugins.Register plugin() {
      return new VolatileRegisterPlugin();
    }
  }

  @Tag("simulation")
  @Nested
  class Diskless extends RegisterContract {
    @Override
    protected Plugins.Register plugin() {
      return new VolatileRegisterPlugin();
    }

    @Override
    protected Plugins.Quorum quorum() {
      return new DisklessPlugin();
    }
  }
}
