package io.synod.testkit.simulator.layer;

import io.synod.api.plugin.Plugins;
import io.synod.consensus.MultiPaxosPlugin;
import io.synod.node.settings.NodeSettings;
import io.synod.node.settings.RegisterKind;
import io.synod.register.StableRegisterPlugin;
import io.synod.register.VolatileRegisterPlugin;
import java.util.List;

/** The modules that can take the place of a given one at a single node. */
public final class OtherModules {
  private OtherModules() {}

  /** That register, and others with its kind of acceptor. */
  public static List<Plugins.Register> beside(Plugins.Register given) {
    Plugins.Register shipped =
        given.stable() ? new StableRegisterPlugin() : new VolatileRegisterPlugin();
    return !RegisterKind.of(given).fits(RegisterKind.of(shipped)) ? List.of(given) : List.of(
        given, given.name().equals(shipped.name()) ? new PlainRegister(shipped) : shipped);
  }

  /** That consensus, and another. */
  public static List<Plugins.Consensus> beside(Plugins.Consensus given) {
    return List.of(given,
        NodeSettings.namesMode(given.name()) ? new RereadingConsensus() : new MultiPaxosPlugin());
  }
}
