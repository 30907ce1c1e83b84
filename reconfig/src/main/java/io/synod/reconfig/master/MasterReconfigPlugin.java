package io.synod.reconfig.master;

import io.synod.api.model.Authority;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import java.util.List;
import java.util.Optional;

/** The option {@code master}: a separate group decides the configurations. */
public final class MasterReconfigPlugin implements Plugins.Reconfig {
  @Override
  public String name() {
    return "master";
  }

  @Override
  public String description() {
    return "a separate group keeps configurations, so that write-all quorums survive failures";
  }

  @Override
  public Optional<Authority> authority() {
    return Optional.of(Authority.MASTER);
  }

  @Override
  public List<Setting<?>> settings() {
    return MasterSettings.all();
  }

  @Override
  public List<String> validate(Settings settings) {
    String servers = settings.get(MasterSettings.SERVERS);
    if (servers.isEmpty()) {
      return List.of(MasterSettings.SERVERS.key() + " is missing: set it to the addresses of the"
          + " group that keeps configurations");
    }
    if (!settings.get(MasterSettings.USER).isEmpty()
        && settings.get(MasterSettings.PASSWORD).isEmpty()) {
      return List.of(MasterSettings.USER.key() + " is given without "
          + MasterSettings.PASSWORD.key() + ": set both, or neither");
    }
    try {
      MasterSettings.servers(servers);
      return List.of();
    } catch (IllegalArgumentException e) {
      return List.of(MasterSettings.SERVERS.key() + ": " + e.getMessage());
    }
  }

  @Override
  public ConfigurationSource create(NodeContext context) {
    return create(context, CompareAndSetRegister.NONE);
  }

  @Override
  public ConfigurationSource create(NodeContext context, CompareAndSetRegister master) {
    return new MasterConfigurationSource(context, master);
  }
}
