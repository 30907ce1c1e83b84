package io.synod.client;

import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.SettingDefaults;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.ShippedPlugins;
import io.synod.api.transport.ClientTransport;
import io.synod.client.core.CoreSettings;
import io.synod.codec.KryoCodec;
import io.synod.security.SecuredTransports;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Opens transports by name, for programs whose clients share a transport and its threads. */
public final class ClientTransports {
  private ClientTransports() {}

  /**
   * The client side of the transport plugin of this name. Throws an exception if the class path has
   * none.
   */
  public static ClientTransport open(String name, String cluster, Settings settings) {
    List<String> known = new ArrayList<>();
    InstalledPlugins installed =
        InstalledPlugins.find(ShippedPlugins.loaderFor(ClientTransports.class));
    for (Plugin plugin : installed.usable()) {
      if (plugin instanceof Plugins.TransportPlugin transport) {
        if (transport.name().equals(name)) {
          return SecuredTransports.client(
              transport, cluster, KryoCodec::new, withRoomForCommands(transport, settings));
        }
        known.add(transport.name());
      }
    }
    throw new IllegalArgumentException(
        "no transport '" + name + "' on the class path; known: " + known
            + installed.problems().stream().map("; "::concat).collect(Collectors.joining()));
  }

  /** Frames and queues that are not given follow the largest command. */
  private static Settings withRoomForCommands(Plugin transport, Settings given) {
    Settings settings = given;
    for (Setting<?> key : transport.settings()) {
      if (key.key().endsWith(".max-frame") || key.key().endsWith(".client-queue")) {
        settings =
            SettingDefaults.atLeast(settings, key, 2 * given.get(CoreSettings.COMMAND_BYTES));
      }
    }
    return settings;
  }
}
