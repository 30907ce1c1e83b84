package io.synod.transport.pipeline;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;

/**
 * The handler of a listening socket with several threads. A connection is counted by its own
 * thread, so the port stops accepting while that is behind.
 */
public final class AcceptPace extends ChannelInboundHandlerAdapter {
  private static final int MAX_UNCOUNTED = 16;

  private int uncounted;

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object accepted) {
    ctx.fireChannelRead(accepted); // gives it to its thread
    EventLoop other = ((Channel) accepted).eventLoop();
    if (!other.inEventLoop() && !other.isShuttingDown()) {
      ctx.channel().config().setAutoRead(++uncounted < MAX_UNCOUNTED);
      other.execute(() -> {
        if (!ctx.executor().isShuttingDown()) {
          ctx.executor().execute(
              () -> ctx.channel().config().setAutoRead(--uncounted < MAX_UNCOUNTED));
        }
      });
    }
  }
}
