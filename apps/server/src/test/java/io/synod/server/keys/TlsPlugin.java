package io.synod.server.keys;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import io.synod.security.Role;
import io.synod.security.SecuritySettings;
import io.synod.transport.netty.NettyTransportPlugin;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The transport {@code netty}, in which each node and client has a certificate. */
final class TlsPlugin implements Plugins.TransportPlugin {
  private final NettyTransportPlugin netty = new NettyTransportPlugin();
  private final TestAuthority authority;

  TlsPlugin(Path directory) {
    authority = TestAuthority.in(directory);
  }

  @Override
  public String name() {
    return netty.name();
  }

  @Override
  public String description() {
    return netty.description();
  }

  @Override
  public Transport node(Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs,
      Settings settings, Plugins.Log log) {
    return netty.node(
        endpoint, codecs, with(settings, authority.node(endpoint.self().name())), log);
  }

  @Override
  public ClientTransport client(
      String cluster, Supplier<MessageCodec> codecs, Settings settings) {
    return netty.client(cluster, codecs, with(settings, authority.user(Role.WRITE, "alice")));
  }

  static Settings with(Settings settings, Path keys) {
    return settings.with(SecuritySettings.KEYS, keys.toString());
  }
}
