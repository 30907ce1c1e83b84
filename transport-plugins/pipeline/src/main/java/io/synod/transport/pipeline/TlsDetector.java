package io.synod.transport.pipeline;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.synod.security.Keys;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * The first handler of a port that serves connections with and without TLS. It looks at the first
 * byte of a connection, and then replaces itself by an {@link SslHandler} or leaves the pipeline.
 */
public final class TlsDetector extends ChannelInboundHandlerAdapter {

  /** The type of a TLS handshake record. No other protocol of a node begins with this byte. */
  private static final byte HANDSHAKE = 22;

  private final Supplier<SslHandler> tls;

  private TlsDetector(Supplier<SslHandler> tls) {
    this.tls = tls;
  }

  /**
   * The first handler of an accepted connection.
   *
   * @param side creates the listening side of TLS, such as {@link Keys#server}
   * @param plainToo whether later handlers also get connections without TLS
   */
  public static ChannelHandler handler(
      Keys keys, Function<Keys, SSLEngine> side, boolean plainToo) {
    Supplier<SslHandler> tls = () -> new SslHandler(side.apply(keys), keys.handshakes());
    return plainToo ? new TlsDetector(tls) : tls.get();
  }

  /** Whether the connection uses TLS; known when its first bytes have arrived. */
  public static boolean usesTls(Channel channel) {
    return channel.pipeline().get(SslHandler.class) != null;
  }

  /** Whether a connection with these first bytes uses TLS. */
  public static boolean beginsTls(ByteBuf first) {
    return first.isReadable() && first.getByte(first.readerIndex()) == HANDSHAKE;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (beginsTls((ByteBuf) message)) {
      ctx.pipeline().replace(this, null, tls.get());
    } else {
      ctx.pipeline().remove(this);
    }
    ctx.fireChannelRead(message);
  }
}
