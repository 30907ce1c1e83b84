package io.synod.transport.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.synod.api.plugin.TransportKeys;
import io.synod.api.transport.PeerAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;

/** What carries the bytes of a transport: TCP, or the connections of a plugin. Any thread. */
public interface Network extends AutoCloseable {
  /** The TLS session of a channel that its network has secured. */
  AttributeKey<SSLSession> SESSION = AttributeKey.valueOf(Network.class, "session");

  /** Makes the network of one node or client. */
  interface Factory {
    /**
     * Starts no thread yet.
     *
     * @param name for its threads
     * @param warnings gets the reasons for which the network itself has refused callers
     */
    Network open(String name, Consumer<String> warnings);
  }

  /**
   * One attempt to reach an address.
   *
   * @param number counts the attempts of that address, from 0
   * @param caller from where that process has called, which may be newer than its name's address
   */
  record Attempt(int number, Optional<InetAddress> caller) {}

  /** Whether a node's loop can serve its channels. */
  boolean canBePolled();

  /**
   * Blocks until it listens, and returns the port.
   *
   * @param keys present if the network may refuse all callers without TLS
   * @param accepted adds the handlers of each new channel
   */
  int listen(PeerAddress address, Optional<TransportKeys> keys, EventLoops loops,
      Consumer<Channel> accepted) throws IOException;

  /**
   * Calls {@code then} on the loop, with the new channel or with the failure.
   *
   * @param keys present if the network may secure the channel, which then has a {@link #SESSION}
   * @param handlers adds the handlers of a channel
   */
  void connect(PeerAddress address, Attempt attempt, Optional<TransportKeys> keys, EventLoop loop,
      Consumer<Channel> handlers, BiConsumer<Channel, Throwable> then);

  /** Called when all channels are closed. */
  @Override
  void close();

  /** The TLS session of that channel, whether its pipeline or its network has made it. */
  static Optional<SSLSession> sessionOf(Channel channel) {
    return Optional.ofNullable(channel.pipeline().get(SslHandler.class))
        .map(tls -> tls.engine().getSession())
        .or(() -> Optional.ofNullable(channel.attr(SESSION).get()));
  }

  /** A time-out, a missing route and an unknown name say nothing about the other process. */
  static boolean isRefusal(Throwable failure) {
    return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
  }

  /** A first handler that lets {@code handlers} add the others. */
  static ChannelHandler initializer(Consumer<Channel> handlers) {
    return new ChannelInitializer<Channel>() {
      @Override
      protected void initChannel(Channel channel) {
        handlers.accept(channel);
      }
    };
  }
}
