package io.synod.admin.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.security.Descriptors;
import io.synod.security.NetworkNames;
import io.synod.security.SecuritySettings;
import io.synod.transport.pipeline.Lobby;
import io.synod.transport.pipeline.TlsDetector;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An HTTP port with the checks of the admin port: who may use it, and whether a request comes from
 * a page of another site. Thread-safe; {@link #start} and {@link #close} block.
 */
public final class HttpPort implements AutoCloseable {
  private static final int MAX_LINE_LENGTH = 4 << 10;
  private static final int LARGEST_HEADERS = 8 << 10;
  private static final int CHUNK = 8 << 10;

  private final HttpRoutes routes;
  private final List<String> names;
  private final Descriptors.Quota quota;
  /** Those that have not sent their request yet. */
  private final Lobby lobby;
  private final Duration stall;
  private final String token;
  private final PortSecurity security;
  /** Connections that are added after the group is closed are closed, too. */
  private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(
      1, new DefaultThreadFactory("synod-admin", true), NioIoHandler.newFactory());
  private final EventStream events = new EventStream(group.next());
  private Channel listening;

  /** Answers requests by these routes; the settings are those of the admin port. */
  public HttpPort(HttpRoutes routes, Settings settings) {
    this(routes, settings, new PortSecurity(Optional.empty(), settings));
  }

  /** A port with that security, which it starts and closes. */
  public HttpPort(HttpRoutes routes, Settings settings, PortSecurity security) {
    this.routes = routes;
    this.names = List.of(settings.get(AdminSettings.HOSTS).split(","));
    this.quota = Descriptors.ofProcess().quota(settings.get(AdminSettings.MAX_CONNECTIONS));
    this.lobby = new Lobby(settings.get(AdminSettings.MAX_CONNECTIONS));
    this.stall = settings.get(AdminSettings.STALL_TIMEOUT);
    this.token = settings.get(AdminSettings.TOKEN);
    this.security = security;
  }

  /** The events for the pages of this port. */
  public EventStream events() {
    return events;
  }

  /** Listens on this address and returns the port. Fails if the address is not available. */
  public int start(PeerAddress address) throws IOException {
    security.start(group);
    AdminHandler.Guard plain = guard(address, false);
    AdminHandler.Guard secure = guard(address, true);
    ServerBootstrap bootstrap = new ServerBootstrap()
        .group(group)
        .channel(NioServerSocketChannel.class)
        .childHandler(new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel channel) {
            accept(channel, new AdminHandler(routes, events,
                () -> TlsDetector.usesTls(channel) ? secure : plain, () -> admit(channel), stall));
          }
        });
    try {
      listening = bootstrap.bind(address.host(), address.port()).sync().channel();
      NetworkNames.warnIfUnreachable("admin port", address.host(), listening.localAddress());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while binding " + address, e);
    } catch (Exception e) { // Netty throws the checked cause undeclared
      security.close();
      group.shutdownGracefully();
      throw new IOException(e.getMessage(), e);
    } finally {
      FastThreadLocal.removeAll(); // else a thread of a web container would keep the class loader
    }
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  /** The rules for connections with or without TLS. */
  private AdminHandler.Guard guard(PeerAddress address, boolean tls) {
    // Passwords count only with TLS, because the command line cannot send a password.
    boolean restricted = !token.isEmpty() || tls && security.accounts().isPresent();
    return new AdminHandler.Guard(new RequestCheck(address, names, tls), new AdminAccess(
        SecuritySettings.isLoopback(address.host()) && !restricted, token, security));
  }

  private void accept(Channel channel, AdminHandler handler) {
    open.add(channel);
    lobby.enter(channel);
    security.secure(channel, () -> lobby.serves(channel));
    channel.pipeline().addLast(
        new HttpServerCodec(MAX_LINE_LENGTH, LARGEST_HEADERS, CHUNK), handler);
  }

  /** Whether there is room for one more request. Then nothing displaces its connection. */
  private boolean admit(Channel channel) {
    boolean room = quota.take();
    if (room) {
      lobby.leave(channel);
      channel.closeFuture().addListener(closed -> quota.release());
    }
    return room;
  }

  @Override
  public void close() {
    security.close();
    if (listening != null && listening.isOpen()) {
      listening.close().syncUninterruptibly();
    }
    open.close().awaitUninterruptibly(); // clients that still wait see that the connection ends
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
