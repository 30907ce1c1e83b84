package io.synod.transport.pipeline;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.synod.security.Keys;
import io.synod.transport.pipeline.HandshakeQueue.Lane;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** The listening side of TLS for all connections of one port. Thread-safe. */
public final class TlsPort {
  /** Offered with ALPN, and never chosen. It proves nothing, and only selects a lane. */
  private static final String PEER = "synod-peer";

  /** Enough for the first message of a node. */
  private static final int SEARCHED_BYTES = 4 << 10;

  private final Supplier<SSLEngine> engines;
  private final boolean plainToo;
  private final HandshakeQueue queue;

  /**
   * Starts no thread.
   *
   * @param side creates the listening side of TLS, such as {@link Keys#server}
   * @param plainToo whether later handlers also get connections without TLS
   */
  public TlsPort(Keys keys, Function<Keys, SSLEngine> side, boolean plainToo) {
    this.engines = () -> side.apply(keys);
    this.plainToo = plainToo;
    this.queue = new HandshakeQueue(keys.handshakes());
  }

  /** Lets the handshake of this calling side pass those of clients. */
  public static void announcePeer(SSLEngine engine) {
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {PEER});
    engine.setSSLParameters(parameters);
  }

  /** Adds the first handler of an accepted connection. */
  public void secure(Channel channel) {
    secure(channel, () -> {});
  }

  /** The same; {@code served} runs on any thread once the caller no longer waits in the crowd. */
  public void secure(Channel channel, Runnable served) {
    channel.pipeline().addLast(plainToo
        ? new TlsDetector(first -> handler(channel, laneOf(first), served))
        : handler(channel, Lane.CLIENT, served));
  }

  private static Lane laneOf(ByteBuf first) {
    return first.toString(first.readerIndex(), Math.min(first.readableBytes(), SEARCHED_BYTES),
        StandardCharsets.ISO_8859_1).contains(PEER) ? Lane.PEER : Lane.CLIENT;
  }

  private SslHandler handler(Channel channel, Lane first, Runnable served) {
    if (first == Lane.PEER) {
      served.run();
    }
    AtomicLong ticket = new AtomicLong();
    channel.closeFuture().addListener(closed -> queue.cancel(ticket.get()));
    return new SslHandler(engines.get(), step -> {
      if (channel.isOpen()) {
        ticket.set(queue.add(ticket.get() == 0 ? first : Lane.BEGUN, () -> {
          served.run();
          step.run();
        }));
      }
    });
  }
}
