package io.synod.register;

import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Setting;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.ShippedAcceptor;
import io.synod.register.proposer.RegisterSettings;
import io.synod.register.readlease.LeaseSettings;
import java.util.ArrayList;
import java.util.List;

/** Offers the acceptor to plugins that know only the API. */
public final class AcceptorForPlugins implements ShippedAcceptor {
  /** Called by the service loader. */
  public AcceptorForPlugins() {}

  @Override
  public List<Setting<?>> settings() {
    List<Setting<?>> all = new ArrayList<>(LeaseSettings.all());
    all.add(RegisterSettings.STREAM_BYTES);
    return List.copyOf(all);
  }

  @Override
  public LocalAcceptor create(
      NodeContext context, ConfigurationSource configurations, boolean stable) {
    return (stable ? new StableRegisterPlugin() : new VolatileRegisterPlugin())
        .acceptor(context, configurations);
  }
}
