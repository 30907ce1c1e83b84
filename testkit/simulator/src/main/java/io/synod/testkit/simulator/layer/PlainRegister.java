package io.synod.testkit.simulator.layer;

import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.ForwardingRegister;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import java.util.List;
import java.util.function.Function;

/**
 * A second register over Synod's acceptor. It takes no read leases, and leaves it to the broadcast
 * to tell the decisions, as a first register of a user does.
 */
record PlainRegister(Plugins.Register shipped) implements Plugins.Register {
  @Override
  public String name() {
    return "plain-register";
  }

  @Override
  public String description() {
    return "takes no leases, and tells no decisions";
  }

  @Override
  public List<Setting<?>> settings() {
    return shipped.settings();
  }

  @Override
  public boolean stable() {
    return shipped.stable();
  }

  @Override
  public String acceptorKind() {
    return shipped.acceptorKind();
  }

  @Override
  public LocalAcceptor acceptor(NodeContext context, ConfigurationSource configurations) {
    return shipped.acceptor(context, configurations);
  }

  @Override
  public RoundBasedRegister register(
      NodeContext context, Function<Configuration, QuorumSystem> quorums) {
    return new ForwardingRegister(shipped.register(context, quorums)) {
      @Override
      public boolean holdsLease() {
        return false;
      }

      @Override
      public boolean flush() {
        inner.flush();
        return false;
      }
    };
  }
}
