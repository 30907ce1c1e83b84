package io.synod.transport.netty;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.synod.api.transport.PeerAddress;
import io.synod.security.Keys;
import io.synod.security.OfferedKeys;
import io.synod.transport.pipeline.TlsPort;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Opens connections through a network, secures them, and installs their handler. */
final class NettyConnector {
  private final EventLoops loops;
  private final Network network;
  private final NettyLimits limits;
  private final Optional<OfferedKeys> keys;

  NettyConnector(
      EventLoops loops, Network network, NettyLimits limits, Optional<OfferedKeys> keys) {
    this.loops = loops;
    this.network = network;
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
    return (failure instanceof SSLException ? Mismatch.TLS_FAILED : "")
        + (failure.getMessage() == null ? failure.toString() : failure.getMessage());
  }

  /** The same connector for connections without TLS. */
  NettyConnector plain() {
    return new NettyConnector(loops, network, limits, Optional.empty());
  }

  /** Calls {@code then} on the loop, with the new connection or with the failure. */
  void dial(
      PeerAddress address, Network.Attempt attempt, EventLoop loop,
      Supplier<OutboundConnection> handlers, BiConsumer<Channel, Throwable> then) {
    network.connect(address, attempt, keys.map(own -> own), loop,
        channel -> install(channel, handlers.get()), (channel, failure) -> {
          if (failure == null) {
            loops.opened(channel);
          }
          then.accept(channel, failure);
        });
  }

  private void install(Channel channel, OutboundConnection handler) {
    if (keys.isPresent() && Network.sessionOf(channel).isEmpty()) {
      channel.pipeline().addLast(tls(keys.get().keys(), handler.isOfPeer()));
    }
    channel.pipeline().addLast(handler);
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
}
