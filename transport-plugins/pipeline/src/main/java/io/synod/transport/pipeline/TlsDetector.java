package io.synod.transport.pipeline;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.function.Function;

/**
 * The first handler of a port that serves connections with and without TLS. It looks at the first
 * byte of a connection, and then replaces itself by an {@link SslHandler} or leaves the pipeline.
 */
public final class TlsDetector extends ChannelInboundHandlerAdapter {

  /** The type of a TLS handshake record. No other protocol of a node begins with this byte. */
  private static final byte HANDSHAKE = 22;

  private final Function<ByteBuf, SslHandler> tls;

  TlsDetector(Function<ByteBuf, SslHandler> tls) {
    this.tls = tls;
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
      ctx.pipeline().replace(this, null, tls.apply((ByteBuf) message));
    } else {
      ctx.pipeline().remove(this);
    }
    ctx.fireChannelRead(message);
  }
}
