package io.synod.transport.local;

import io.synod.api.plugin.Authentication;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import java.util.List;
import java.util.function.Supplier;

/** The transport {@code local}: nodes and clients of one process. Encodes nothing. */
public final class LocalTransportPlugin implements Plugins.TransportPlugin {
  static final Setting<Integer> QUEUE = Setting.integer(
      "synod.transport.local.queue", 65_536, 1, 100_000_000,
      "messages queued for one peer within a turn of the loop before more are dropped");
  static final Setting<Long> CLIENT_QUEUE = Setting.bytes(
      "synod.transport.local.client-queue", 64L << 20, 4L << 10, 1L << 30,
      "bytes that may wait for one client that does not read them; above it the client is"
          + " disconnected");

  @Override
  public String name() {
    return "local";
  }

  @Override
  public String description() {
    return "messages between nodes of one process, passed as objects";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(QUEUE, CLIENT_QUEUE);
  }

  @Override
  public boolean remote() {
    return false;
  }

  @Override
  public Authentication authentication() {
    return Authentication.SAME_PROCESS;
  }

  @Override
  public Transport node(
      Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs, Settings settings,
      Plugins.Log log) {
    return new LocalTransport(
        endpoint, codecs.get()::cluster, settings, log, LocalNetwork.OF_THIS_PROCESS);
  }

  @Override
  public ClientTransport client(
      String cluster, Supplier<MessageCodec> codecs, Settings settings) {
    return new LocalClientTransport(cluster, settings, LocalNetwork.OF_THIS_PROCESS);
  }
}
