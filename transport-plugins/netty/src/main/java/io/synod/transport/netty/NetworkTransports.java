package io.synod.transport.netty;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes both sides of a transport from a {@link Network}. */
public final class NetworkTransports {
  private NetworkTransports() {}

  /** The side of a node, not yet started. */
  public static Transport node(Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs,
      Settings settings, Plugins.Log log, Network.Factory networks) {
    return new NettyTransport(endpoint, codecs, settings, log, Optional.empty(), networks);
  }

  /** The side of a client. */
  public static ClientTransport client(
      String cluster, Supplier<MessageCodec> codecs, Settings settings, Network.Factory networks) {
    return new NettyClientTransport(cluster, codecs, settings, networks);
  }
}
