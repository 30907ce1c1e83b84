package io.synod.transport.netty;

import io.synod.api.plugin.Authentication;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The transport {@code netty}: TCP between nodes and from clients, over one port. */
public final class NettyTransportPlugin implements Plugins.TransportPlugin {
  static {
    // The JDK keeps the classes of registered events forever, and so the class loader of a web
    // application. The key is that of Synod's own copy of Netty, which no code has used yet.
    System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
  }

  @Override
  public String name() {
    return "netty";
  }

  @Override
  public String description() {
    return "TCP, one connection per direction, clients and peers over one port";
  }

  @Override
  public List<Setting<?>> settings() {
    return NettySettings.all();
  }

  @Override
  public List<String> validate(Settings settings) {
    List<String> found = new ArrayList<>();
    notAbove(settings, NettySettings.RECONNECT_MIN, NettySettings.RECONNECT_MAX, 1, found);
    notAbove(settings, NettySettings.PING_INTERVAL, NettySettings.IDLE_TIMEOUT, 2, found);
    return found;
  }

  private static void notAbove(
      Settings settings, Setting<Duration> low, Setting<Duration> high, int times,
      List<String> found) {
    long least = settings.get(low).toMillis() * times;
    long most = settings.get(high).toMillis();
    if (least > most) {
      found.add(high.key() + " = " + most + "ms must be at least " + least + "ms, which is "
          + (times == 1 ? "" : times + " times ") + low.key());
    }
  }

  @Override
  public Authentication authentication() {
    return Authentication.TLS;
  }

  @Override
  public Transport node(
      Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs, Settings settings,
      Plugins.Log log) {
    return NetworkTransports.node(endpoint, codecs, settings, log, TcpNetwork.with(settings));
  }

  /**
   * The port of a node whose peers use another transport. It serves clients, and tells peers that
   * call it the name of that transport.
   */
  public Transport clientPort(
      Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs, Settings settings,
      Plugins.Log log, String peerTransport) {
    return new NettyTransport(
        endpoint, codecs, settings, log, Optional.of(peerTransport), TcpNetwork.with(settings));
  }

  @Override
  public ClientTransport client(
      String cluster, Supplier<MessageCodec> codecs, Settings settings) {
    return NetworkTransports.client(cluster, codecs, settings, TcpNetwork.with(settings));
  }
}
