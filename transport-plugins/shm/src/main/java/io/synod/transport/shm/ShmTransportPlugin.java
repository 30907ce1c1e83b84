package io.synod.transport.shm;

import io.synod.api.plugin.Authentication;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import io.synod.transport.netty.NettyTransportPlugin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The transport {@code shm}: rings in mapped files between nodes, TCP for clients. */
public final class ShmTransportPlugin implements Plugins.TransportPlugin {
  /** The directory of the rings; a file system in memory is best. */
  public static final Setting<String> DIRECTORY = Setting.text(
      "synod.transport.shm.directory", "",
      "directory that all nodes of this host share, if possible in memory; empty: /dev/shm/synod,"
          + " or, without /dev/shm, synod in the directory for temporary files");

  /** Rounded up to a power of two. */
  public static final Setting<Long> RING = Setting.bytes(
      "synod.transport.shm.ring", 1L << 20, 64L << 10, 1L << 30,
      "bytes of messages that one peer has not read yet; further ones wait in"
          + " synod.transport.peer-queue");

  /** A shorter pause reduces latency and needs more processor time. */
  public static final Setting<Duration> SLEEP = Setting.duration(
      "synod.transport.shm.sleep", Duration.ofMillis(1), Duration.ZERO, Duration.ofMillis(100),
      "longest pause of a reader that finds nothing; 0s: it never sleeps and uses a whole"
          + " processor core");

  private final NettyTransportPlugin clients = new NettyTransportPlugin();

  /** For the service loader. */
  public ShmTransportPlugin() {}

  @Override
  public String name() {
    return "shm";
  }

  @Override
  public String description() {
    return "shared memory between the processes of one host; clients over TCP";
  }

  @Override
  public List<Setting<?>> settings() {
    List<Setting<?>> all = new ArrayList<>(List.of(DIRECTORY, RING, SLEEP));
    all.addAll(clients.settings());
    return all;
  }

  @Override
  public List<String> validate(Settings settings) {
    return Stream.concat(MappedFile.accessError().stream(), clients.validate(settings).stream())
        .toList();
  }

  @Override
  public boolean remote() {
    return false;
  }

  @Override
  public Authentication authentication() {
    return Authentication.TLS_FOR_CLIENTS;
  }

  @Override
  public Transport node(
      Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs, Settings settings,
      Plugins.Log log) {
    Transport inner = clients.clientPort(endpoint, codecs, settings, log, name());
    return new ShmTransport(endpoint, codecs, settings, log, inner);
  }

  @Override
  public ClientTransport client(
      String cluster, Supplier<MessageCodec> codecs, Settings settings) {
    return clients.client(cluster, codecs, settings);
  }
}
