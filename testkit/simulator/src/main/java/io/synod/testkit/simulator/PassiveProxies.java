package io.synod.testkit.simulator;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The operations of a {@link PassiveAcceptorDriver} that only simulated nodes may use. */
public final class PassiveProxies {
  private PassiveProxies() {}

  /** See the constructor of the driver. */
  public static PassiveAcceptorDriver create(
      SimulatedPassiveAcceptors passives, NodeRun run, BooleanSupplier alive,
      BiConsumer<NodeId, Message> inbox) {
    return new PassiveAcceptorDriver(passives, run, alive, inbox);
  }

  /** Gives the driver the context from which its node is composed. */
  public static PassiveAcceptorDriver compose(PassiveAcceptorDriver driver, NodeContext context,
      Function<NodeContext, ConfigurationSource> sources) {
    return driver.of(context, sources);
  }

  public static void send(PassiveAcceptorDriver driver, NodeId to, Message message) {
    driver.onMessage(to, message);
  }
}
