package io.synod.storage.disk;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.PeerAddress;
import io.synod.files.Disk;
import io.synod.files.OsDisk;
import io.synod.security.Descriptors;
import io.synod.security.Keys;
import io.synod.security.NetworkNames;
import io.synod.transport.pipeline.TlsPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/**
 * Gives processes on other hosts access to disks, which are subdirectories of one directory. It
 * only reads and writes for them and does not interpret ballots. Thread-safe; {@link #start} and
 * {@link #close} block.
 */
public final class DiskServer implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 256;
  private static final int HELLO_SECONDS = 10;
  /** The areas of a host that has disappeared are released after about half a minute. */
  private static final int KEEPALIVE_SECONDS = 10;
  private static final int KEEPALIVES = 3;
  private static final long CLOSE_SECONDS = 10;

  private final Disk disk;
  private final Path data;
  private final Optional<TlsPort> tls;
  private final Descriptors.Quota quota = Descriptors.ofProcess().quota(MAX_CONNECTIONS);
  private final Map<Channel, ExecutorService> connections = new ConcurrentHashMap<>();
  private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(
      1, new DefaultThreadFactory("synod-disk-server", true), NioIoHandler.newFactory());
  private Channel listening;

  private DiskServer(Disk disk, Path data, Optional<Keys> keys, boolean mixed) {
    this.disk = disk;
    this.data = data;
    this.tls = keys.map(own -> new TlsPort(own, Keys::server, mixed));
  }

  /**
   * Starts a server at that address; port 0 selects any free port.
   *
   * @param data must exist; each disk is a subdirectory of it
   * @param keys the certificate of the server; without it, everybody who reaches the port can use
   *     the disks
   * @throws IOException if the directory cannot be used, or the server cannot listen at the
   *     address
   */
  public static DiskServer start(Path data, PeerAddress listen, Optional<Keys> keys)
      throws IOException {
    return start(new OsDisk(), data, listen, keys);
  }

  /** Like {@code start}, but serves connections without TLS, too. */
  public static DiskServer startMixed(Path data, PeerAddress listen, Keys keys) throws IOException {
    return start(new OsDisk(), data, listen, Optional.of(keys), true);
  }

  static DiskServer start(Disk disk, Path data, PeerAddress listen, Optional<Keys> keys)
      throws IOException {
    return start(disk, data, listen, keys, false);
  }

  private static DiskServer start(
      Disk disk, Path data, PeerAddress listen, Optional<Keys> keys, boolean mixed)
      throws IOException {
    if (!Files.isDirectory(data)) {
      throw new StorageException("directory " + data + " is missing: make it, or mount the file"
          + " system that it is on");
    }
    DiskServer server = new DiskServer(disk, data.toRealPath(), keys, mixed);
    try {
      server.listen(listen);
      return server;
    } catch (IOException e) {
      server.close();
      throw e;
    }
  }

  private void listen(PeerAddress address) throws IOException {
    ServerBootstrap bootstrap = new ServerBootstrap()
        .group(group)
        .channel(NioServerSocketChannel.class)
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.AUTO_READ, false)
        .childOption(ChannelOption.SO_KEEPALIVE, true)
        .childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), KEEPALIVE_SECONDS)
        .childOption(
            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEPALIVE_SECONDS)
        .childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KEEPALIVES)
        .childHandler(new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel channel) {
            accept(channel);
          }
        });
    try {
      listening = bootstrap.bind(address.host(), address.port()).sync().channel();
      NetworkNames.warnIfUnreachable("disk", address.host(), listening.localAddress());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while binding " + address, e);
    } catch (Exception e) { // Netty throws checked exceptions without declaring them.
      throw new IOException("cannot listen at " + address + ": " + e.getMessage(), e);
    }
  }

  /** The port at which it listens. */
  public int port() {
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  private void accept(Channel channel) {
    if (!quota.take()) {
      channel.close();
      return;
    }
    ExecutorService worker = Executors.newSingleThreadExecutor(
        new DefaultThreadFactory("synod-disk-served", true));
    connections.put(channel, worker);
    channel.closeFuture().addListener(closed -> quota.release());
    tls.ifPresent(port -> port.secure(channel));
    FrameDecoder cut = new FrameDecoder();
    channel.pipeline().addLast(new ReadTimeoutHandler(HELLO_SECONDS), cut,
        new LengthFieldPrepender(Integer.BYTES), new ServerConnection(disk, data, cut, worker));
    channel.closeFuture().addListener(closed -> connections.remove(channel));
    channel.read();
  }

  /** Closes all connections and waits, for a limited time, until their areas are released. */
  @Override
  public void close() {
    if (listening != null) {
      listening.close().awaitUninterruptibly();
    }
    Map<Channel, ExecutorService> open = Map.copyOf(connections);
    open.keySet().forEach(channel -> channel.close().awaitUninterruptibly());
    open.values().forEach(DiskServer::await);
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private static void await(ExecutorService worker) {
    try {
      worker.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
