package io.synod.transport.netty;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.synod.api.transport.PeerAddress;
import io.synod.security.Keys;
import io.synod.transport.pipeline.TlsPort;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/** Creates connections: resolves the name, connects, and installs the handler. */
final class NettyConnector {
  private final EventLoops loops;
  private final AddressResolver resolver;
  private final NettyLimits limits;
  private final Optional<Keys> keys;

  NettyConnector(
      EventLoops loops, AddressResolver resolver, NettyLimits limits, Optional<Keys> keys) {
    this.loops = loops;
    this.resolver = resolver;
    this.limits = limits;
    this.keys = keys;
  }

  NettyLimits limits() {
    return limits;
  }

  EventLoops loops() {
    return loops;
  }

  /** The message of an exception, or its class if it has none. */
  static String why(Throwable failure) {
    return failure.getMessage() == null ? failure.toString() : failure.getMessage();
  }

  /** A time-out, a missing route and an unknown name say nothing about the other process. */
  static boolean isRefusal(Throwable failure) {
    return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
  }

  /** The same connector for connections without TLS. */
  NettyConnector plain() {
    return new NettyConnector(loops, resolver, limits, Optional.empty());
  }

  /**
   * Calls {@code then} on the loop, with the new connection or with the failure. It fails only if
   * none of the name's addresses takes the connection.
   */
  void dial(
      PeerAddress address, AddressResolver.Attempt attempt, EventLoop loop,
      Supplier<OutboundConnection> handlers, BiConsumer<Channel, Throwable> then) {
    resolver.resolve(address, attempt, loop, (resolved, failure) -> {
      if (failure != null) {
        then.accept(null, failure);
      } else {
        connectAny(resolved.iterator(), loop, handlers, then);
      }
    });
  }

  private void connectAny(
      Iterator<InetSocketAddress> addresses, EventLoop loop, Supplier<OutboundConnection> handlers,
      BiConsumer<Channel, Throwable> then) {
    connect(addresses.next(), loop, handlers.get(), (channel, failure) -> {
      if (failure != null && addresses.hasNext() && !loop.isShuttingDown()) {
        // The name has refused only if all its addresses have.
        connectAny(addresses, loop, handlers,
            (next, later) -> then.accept(next, isRefusal(later) ? failure : later));
      } else {
        then.accept(channel, failure);
      }
    });
  }

  /** Frames are joined already, so the handler need not copy them together. */
  private static SslHandler tls(Keys keys, boolean ofPeer) {
    SSLEngine engine = keys.client();
    if (ofPeer) {
      TlsPort.announcePeer(engine);
    }
    SslHandler handler = new SslHandler(engine, keys.handshakes());
    handler.setWrapDataSize(0);
    return handler;
  }

  private void connect(
      InetSocketAddress address, EventLoop loop, OutboundConnection handler,
      BiConsumer<Channel, Throwable> then) {
    Bootstrap bootstrap = new Bootstrap().group(loop).channel(Sockets.connecting())
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, limits.connectMillis())
        .handler(new ChannelInitializer<Channel>() {
          @Override
          protected void initChannel(Channel channel) {
            keys.ifPresent(own -> channel.pipeline().addLast(tls(own, handler.isOfPeer())));
            channel.pipeline().addLast(handler);
          }
        });
    bootstrap.connect(address).addListener((ChannelFutureListener) future -> {
      if (future.isSuccess()) {
        loops.opened(future.channel());
      }
      then.accept(future.channel(), future.cause());
    });
  }
}
