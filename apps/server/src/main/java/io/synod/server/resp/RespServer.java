package io.synod.server.resp;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.synod.admin.http.PortSecurity;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeResources;
import io.synod.api.node.ProcessCounts;
import io.synod.api.node.Traffic;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.runtime.host.ServerHost;
import io.synod.runtime.node.monitor.HeapWatch;
import io.synod.security.Descriptors;
import io.synod.security.NetworkNames;
import io.synod.security.SafeLog;
import io.synod.security.SecuritySettings;
import io.synod.server.ServerSettings;
import io.synod.server.kv.Reply;
import io.synod.server.shards.ShardKeeper;
import io.synod.server.shards.Shards;
import io.synod.transport.pipeline.AcceptPace;
import io.synod.transport.pipeline.Lobby;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Serves Redis clients with a node, or with the shards of a host, whose state machine is
 * {@link io.synod.server.kv.KeyValueMachine}. Closes neither. Thread-safe; {@link #start} and
 * {@link #close} block.
 */
public final class RespServer implements AutoCloseable {
  private static final SafeLog LOG = SafeLog.of(RespServer.class);
  private static final long WARNING_NANOS = 60_000_000_000L;
  private static final int CHECK_MILLIS = 100;
  private static final int STATE_MILLIS = 250;
  private static final int LOW_WATER = 64 << 10;
  private static final int HIGH_WATER = 256 << 10;
  private static final long MAX_WAITED_NANOS = 1_000_000_000;
  private static final int BACKLOG = 1024;
  private static final int MAX_REFUSED = 16;
  private static final int DRAIN_SECONDS = 3;
  /** Less than a node itself accepts, so that it still takes commands that delete data. */
  private static final double HEAP_PART = 0.8;

  private final Keyspace keyspace;
  private final RespConfig config;
  private final PortMemory memory;
  private final HeapWatch heap = new HeapWatch(HEAP_PART);
  private final LockScripts scripts = new LockScripts();
  private final EventLoopGroup group;
  /** The connections of each event loop; only this loop uses its set. */
  private final Map<EventExecutor, Set<RespConnection>> connections = new LinkedHashMap<>();
  private final Map<EventExecutor, SharedWrites> writes = new LinkedHashMap<>();
  private final Descriptors.Quota open;

  /** With TLS, a client can read why it is refused only after a handshake. */
  private final Lobby refused = new Lobby(MAX_REFUSED);
  private final AtomicLong ids = new AtomicLong();
  private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());
  private final PortSecurity security;
  private final Traffic traffic;
  private Channel listening;
  /** Whether other machines can reach the port. */
  private volatile boolean exposed;

  /** Serves this node, with the limits of {@link io.synod.server.ServerSettings}. */
  public RespServer(Node node, Settings settings) {
    this(new WholeKeyspace(node), new PortSecurity(Optional.of(node), settings), settings,
        node.resources());
  }

  /** Serves the shards of this host with the protocol of Redis Cluster. */
  public RespServer(ServerHost host, ShardKeeper keeper, Settings settings) {
    this(new ShardedKeyspace(host, new Shards(settings.get(ServerSettings.KV_SHARDS)), keeper),
        new PortSecurity(host, settings), settings, host.resources());
    host.watchPort(() -> health().problem());
  }

  private RespServer(
      Keyspace keyspace, PortSecurity security, Settings settings, NodeResources process) {
    this.traffic = ProcessCounts.of(process).insteadOfLocalCalls(ProcessCounts.Via.REDIS);
    this.keyspace = keyspace;
    this.config = RespConfig.of(settings);
    this.open = Descriptors.ofProcess().quota(config.maxConnections());
    traffic.connectionsFrom(open::taken);
    this.memory = new PortMemory(config.maxMemory());
    this.security = security;
    this.group = new MultiThreadIoEventLoopGroup(config.threads(),
        new DefaultThreadFactory("synod-resp", true), NioIoHandler.newFactory());
    for (EventExecutor loop : group) {
      connections.put(loop, new LinkedHashSet<>());
      writes.put(loop, new SharedWrites(loop));
    }
  }

  /** Listens on this address and returns the port. Fails if the address is not available. */
  public int start(PeerAddress address) throws IOException {
    exposed = !SecuritySettings.isLoopback(address.host());
    security.start(group);
    try {
      listening = bootstrap().bind(address.host(), address.port()).sync().channel();
      NetworkNames.warnIfUnreachable("Redis port", address.host(), listening.localAddress());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while binding " + address, e);
    } catch (Exception e) { // Netty throws the checked cause undeclared
      security.close();
      group.shutdownGracefully();
      throw new IOException(e.getMessage(), e);
    }
    connections.forEach((loop, own) -> loop.scheduleWithFixedDelay(
        () -> check(own), CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS));
    group.next().scheduleWithFixedDelay(
        keyspace::update, 0, STATE_MILLIS, TimeUnit.MILLISECONDS);
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  private ServerBootstrap bootstrap() {
    return new ServerBootstrap()
        .group(group)
        .channel(NioServerSocketChannel.class)
        .option(ChannelOption.SO_REUSEADDR, true)
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK,
            new WriteBufferWaterMark(LOW_WATER, HIGH_WATER))
        .handler(new AcceptPace())
        .childHandler(new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel channel) {
            accept(channel);
          }
        });
  }

  private void accept(Channel channel) {
    security.secure(channel);
    if (!open.take()) {
      refuse(channel);
      return;
    }
    RespConnection connection = new RespConnection(this, writes.get(channel.eventLoop()));
    connections.get(channel.eventLoop()).add(connection);
    channel.closeFuture().addListener(
        closed -> {
          connections.get(channel.eventLoop()).remove(connection);
          open.release();
        });
    channel.pipeline().addLast(connection);
  }

  private void refuse(Channel channel) {
    traffic.count(Traffic.Answer.OVERLOADED);
    channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
      @Override
      public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ctx.close(); // otherwise Netty logs each failed handshake
      }
    });
    refused.enter(channel);
    channel.writeAndFlush(Unpooled.wrappedBuffer(Reply.error("ERR max number of clients reached ("
            + open.refusal("synod.resp.max-connections") + ")")))
        .addListener(ChannelFutureListener.CLOSE);
  }

  private void check(Set<RespConnection> own) {
    long now = System.nanoTime();
    List.copyOf(own).forEach(connection -> connection.check(now));
    if (memory.waitedNanos(now) > MAX_WAITED_NANOS) {
      // Prefers a connection without a complete request that waits and without one that still
      // arrives.
      own.stream().filter(connection -> connection.held() > 0)
          .max(Comparator.comparing((RespConnection each) -> each.isIdle(now))
              .thenComparing(each -> !each.isWaiting())
              .thenComparingLong(RespConnection::held))
          .ifPresent(this::cut);
    }
  }

  private void cut(RespConnection connection) {
    long now = System.nanoTime();
    if (now - nextWarning.get() >= 0) {
      nextWarning.set(now + WARNING_NANOS);
      LOG.warn("Redis clients use all {} bytes of {}: the server closes the connections that use"
          + " most and neither read replies nor complete requests, first {}. Correct these clients,"
          + " or raise the limit",
          memory.limit(), ServerSettings.RESP_MAX_MEMORY.key(),
          connection);
    }
    connection.cutForMemory();
  }

  RespConfig config() {
    return config;
  }

  Traffic traffic() {
    return traffic;
  }

  PortMemory memory() {
    return memory;
  }

  /** Why this port rejects commands that add data, if it does. May be called on any thread. */
  public Health health() {
    return new Health(
        fullHeap().map(why -> "this node rejects writes that add data: " + why), Optional.empty());
  }

  /** Why commands that add data are rejected although a node itself would take them. */
  Optional<String> fullHeap() {
    return heap.isFull() ? Optional.of("the heap of this node is almost full; delete keys, or start"
        + " the nodes with more memory (-Xmx)") : Optional.empty();
  }

  Keyspace keyspace() {
    return keyspace;
  }

  LockScripts scripts() {
    return scripts;
  }

  /** Whether a client with or without TLS must identify itself before it sends commands. */
  boolean isGuarded(boolean tls) {
    return config.password().length > 0 || security.accounts().isPresent() || tls && exposed;
  }

  PortSecurity security() {
    return security;
  }

  int openConnections() {
    return open.taken();
  }

  long nextId() {
    return ids.incrementAndGet();
  }

  /** Accepts no more requests, answers the current ones for a few seconds at most, and stops. */
  @Override
  public void close() {
    if (group.isShuttingDown()) {
      return;
    }
    security.close();
    if (listening != null) {
      listening.close().syncUninterruptibly();
    }
    connections.forEach((loop, own) -> loop.execute(
        () -> List.copyOf(own).forEach(RespConnection::closeWhenAnswered)));
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(DRAIN_SECONDS);
    boolean waiting = true;
    while (waiting && open.taken() > 0 && System.nanoTime() < deadline) {
      waiting = waitALittle();
    }
    connections.forEach((loop, own) -> loop.execute(
        () -> List.copyOf(own).forEach(RespConnection::close)));
    group.shutdownGracefully(0, DRAIN_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  /** Waits for one turn of each loop, a few milliseconds. */
  private boolean waitALittle() {
    for (EventExecutor loop : connections.keySet()) {
      if (!loop.schedule(() -> { }, 2, TimeUnit.MILLISECONDS).awaitUninterruptibly(CHECK_MILLIS)) {
        return false;
      }
    }
    return true;
  }
}
