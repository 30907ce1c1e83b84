package io.synod.transport.netty;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.TransportKeys;
import io.synod.api.transport.PeerAddress;
import io.synod.transport.pipeline.AcceptPace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Sockets. They carry plain bytes, so TLS is left to their pipelines. */
final class TcpNetwork implements Network {
  private static final int BACKLOG = 1024;
  /** A busy connection reads a whole batch at once, which saves system calls and copies. */
  private static final int READ_BYTES = 256 << 10;
  private static final int READS = 4;

  private final AddressResolver resolver;
  private final int connectMillis;

  TcpNetwork(AddressResolver resolver, Settings settings) {
    this.resolver = resolver;
    this.connectMillis = (int) settings.get(NettySettings.CONNECT_TIMEOUT).toMillis();
  }

  static Factory with(Settings settings) {
    return (name, warnings) -> new TcpNetwork(new AddressResolver(name + "-names"), settings);
  }

  @Override
  public boolean canBePolled() {
    return Sockets.waitsPrecisely();
  }

  @Override
  public int listen(PeerAddress address, Optional<TransportKeys> keys, EventLoops loops,
      Consumer<Channel> accepted) throws IOException {
    ChannelFuture bound = new ServerBootstrap().group(loops.group())
        .channel(Sockets.listening())
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.RECVBUF_ALLOCATOR, new AdaptiveRecvByteBufAllocator(
            AdaptiveRecvByteBufAllocator.DEFAULT_MINIMUM,
            AdaptiveRecvByteBufAllocator.DEFAULT_INITIAL, READ_BYTES).maxMessagesPerRead(READS))
        .handler(new AcceptPace())
        .childHandler(Network.initializer(accepted))
        .bind(address.host(), address.port()).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw bound.cause() instanceof IOException cause
          ? cause : new IOException(NettyConnector.why(bound.cause()), bound.cause());
    }
    loops.opened(bound.channel());
    return ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  /** Fails only if none of the name's addresses takes the connection. */
  @Override
  public void connect(PeerAddress address, Attempt attempt, Optional<TransportKeys> keys,
      EventLoop loop, Consumer<Channel> handlers, BiConsumer<Channel, Throwable> then) {
    resolver.resolve(address, attempt, loop, (resolved, failure) -> {
      if (failure != null) {
        then.accept(null, failure);
      } else {
        connectAny(resolved.iterator(), loop, handlers, then);
      }
    });
  }

  private void connectAny(Iterator<InetSocketAddress> addresses, EventLoop loop,
      Consumer<Channel> handlers, BiConsumer<Channel, Throwable> then) {
    Bootstrap bootstrap = new Bootstrap().group(loop).channel(Sockets.connecting())
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMillis)
        .handler(Network.initializer(handlers));
    bootstrap.connect(addresses.next()).addListener((ChannelFutureListener) made -> {
      Throwable failure = made.cause();
      if (failure != null && addresses.hasNext() && !loop.isShuttingDown()) {
        // The name has refused only if all its addresses have.
        connectAny(addresses, loop, handlers,
            (next, later) -> then.accept(next, Network.isRefusal(later) ? failure : later));
      } else {
        then.accept(made.channel(), failure);
      }
    });
  }

  @Override
  public void close() {
    resolver.close();
  }
}
