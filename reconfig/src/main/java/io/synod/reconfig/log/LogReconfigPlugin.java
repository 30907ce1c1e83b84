package io.synod.reconfig.log;

import io.synod.api.model.Authority;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.reconfig.master.MasterConfigurationSource;
import java.util.Optional;

/** The option {@code log}: the replicated log itself decides the configurations. */
public final class LogReconfigPlugin implements Plugins.Reconfig {
  @Override
  public String name() {
    return "log";
  }

  @Override
  public String description() {
    return "the log itself decides which configuration comes next";
  }

  @Override
  public Optional<Authority> authority() {
    return Optional.of(Authority.LOG);
  }

  @Override
  public ConfigurationSource create(NodeContext context) {
    return create(context, CompareAndSetRegister.NONE);
  }

  /** The master is used only in eras that name it. */
  @Override
  public ConfigurationSource create(NodeContext context, CompareAndSetRegister master) {
    return new MasterConfigurationSource(context, master, Authority.LOG);
  }
}
