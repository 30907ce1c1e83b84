package io.synod.register;

import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.register.proposer.QuorumRegister;
import io.synod.register.proposer.RegisterSettings;
import io.synod.register.readlease.LeaseSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Creates the acceptor and the register for both options, which differ only in the kind. */
public abstract class AbstractRegisterPlugin implements Plugins.Register {
  private final AcceptorKind kind;

  AbstractRegisterPlugin(AcceptorKind kind) {
    this.kind = kind;
  }

  @Override
  public final boolean stable() {
    return kind == AcceptorKind.STABLE;
  }

  @Override
  public final List<Setting<?>> settings() {
    List<Setting<?>> all = new ArrayList<>(RegisterSettings.all());
    all.addAll(LeaseSettings.all());
    return List.copyOf(all);
  }

  @Override
  public final LocalAcceptor acceptor(NodeContext context, ConfigurationSource configurations) {
    return new PaxosAcceptor(context, configurations, kind);
  }

  @Override
  public final RoundBasedRegister register(
      NodeContext context, Function<Configuration, QuorumSystem> quorums) {
    return new QuorumRegister(context, quorums);
  }
}
