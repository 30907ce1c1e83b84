package io.synod.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.util.concurrent.ScheduledFuture;
import io.synod.codec.handshake.Handshake;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * Splits a stream into frames. Closes a connection that is silent for too long, or whose handshake
 * does not end in time. A length above the limit closes the connection before memory is allocated
 * for it, and the reader never buffers more than twice what it has received.
 *
 * <p>Both sides send an empty frame in each ping interval without being asked. An answer to a ping
 * would have to wait behind all messages queued on a slow connection, so the connection would look
 * silent.
 */
abstract class FrameReader extends ChannelInboundHandlerAdapter {
  private static final int SHOWN = 16;
  private static final ByteBuf HEARTBEAT =
      Unpooled.unreleasableBuffer(Unpooled.buffer(4, 4).writeInt(0)).asReadOnly();

  private final NettyLimits limits;
  /** The beginning of a frame; on the heap, where the codec reads it without another copy. */
  private ByteBuf partial = Unpooled.buffer(0);
  private boolean handshakeDone;
  private boolean used;
  private boolean done;
  private boolean heard;
  private int silence;
  private ScheduledFuture<?> watch;

  FrameReader(NettyLimits limits) {
    this.limits = limits;
  }

  /** Called with a complete frame of at least one byte; the buffer is valid during the call. */
  abstract void frame(ChannelHandlerContext ctx, ByteBuffer bytes) throws Exception;

  /** Called before the connection is closed because of what the other side has sent. */
  abstract void fault(ChannelHandlerContext ctx, String reason);

  /** Called before the connection is closed because the other side has sent nothing in time. */
  abstract void silence(ChannelHandlerContext ctx, String reason);

  /** Called before the first byte behind the handshake is read. */
  void firstUse(ChannelHandlerContext ctx) {}

  final boolean handshakeDone() {
    return handshakeDone;
  }

  /** Accepts large frames from now on, and checks for silence. */
  final void handshakeDone(ChannelHandlerContext ctx) {
    handshakeDone = true;
    watchForSilence(ctx);
  }

  /** The timer moves with the channel to another event loop. */
  @Override
  public void channelRegistered(ChannelHandlerContext ctx) throws Exception {
    if (handshakeDone) {
      watchForSilence(ctx);
    }
    super.channelRegistered(ctx);
  }

  @Override
  public void channelUnregistered(ChannelHandlerContext ctx) throws Exception {
    if (watch != null) {
      watch.cancel(false);
    }
    super.channelUnregistered(ctx);
  }

  private void watchForSilence(ChannelHandlerContext ctx) {
    watch.cancel(false);
    watch = ctx.executor().scheduleWithFixedDelay(
        () -> watch(ctx), limits.pingMillis(), limits.pingMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) throws Exception {
    watch = ctx.executor().schedule(
        () -> endSilent(ctx, "no handshake within " + limits.handshakeMillis() + "ms"),
        limits.handshakeMillis(), TimeUnit.MILLISECONDS);
    super.channelActive(ctx);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) throws Exception {
    done = true;
    super.channelInactive(ctx);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    heard = true;
    ByteBuf in = (ByteBuf) message;
    try {
      while (!done && in.isReadable()) {
        if (handshakeDone && !used) {
          used = true;
          firstUse(ctx);
        } else {
          read(ctx, in);
        }
      }
      holds(ctx, done ? 0 : partial.readableBytes());
    } catch (Exception e) {
      throw new DecoderException(e);
    } finally {
      in.release();
    }
  }

  /** Reads at most to the end of the next frame. */
  private void read(ChannelHandlerContext ctx, ByteBuf in) throws Exception {
    ByteBuf frame = in;
    if (partial.isReadable() || isValid(in) && missing(in) > 0) {
      frame = collect(in);
    }
    if (!isValid(frame)) {
      end(ctx, tooLong(length(frame), frame));
    } else if (missing(frame) <= 0) {
      take(ctx, frame, frame.readInt());
      partial = partial.capacity() > keptBytes() ? Unpooled.buffer(0) : partial.clear();
    }
  }

  /** Netty's own steps of 4 MiB would copy a large frame again and again. */
  private ByteBuf collect(ByteBuf in) {
    int count = Math.min(in.readableBytes(), missing(partial));
    if (count > partial.writableBytes()) {
      partial.capacity(partial.writerIndex()
          + Math.min(missing(partial), Math.max(count, partial.writerIndex())));
    }
    return partial.writeBytes(in, count);
  }

  private static int length(ByteBuf frame) {
    return frame.readableBytes() < Integer.BYTES ? 0 : frame.getInt(frame.readerIndex());
  }

  private boolean isValid(ByteBuf frame) {
    int length = length(frame);
    return length >= 0 && length <= (handshakeDone ? limits.maxFrame() : Handshake.MAX_FRAME);
  }

  /** How many bytes a valid frame lacks, as far as they are known. */
  private static int missing(ByteBuf frame) {
    return Integer.BYTES + length(frame) - frame.readableBytes();
  }

  /** How much memory the connection may keep for the next frame that arrives in parts. */
  int keptBytes() {
    return 0;
  }

  /** Called when this many bytes of an incomplete frame have arrived. */
  void holds(ChannelHandlerContext ctx, int bytes) {}

  private void take(ChannelHandlerContext ctx, ByteBuf in, int length) throws Exception {
    if (length > 0) {
      int start = in.readerIndex();
      in.skipBytes(length);
      frame(ctx, in.internalNioBuffer(start, length));
    } else if (!handshakeDone) {
      end(ctx, "it does not begin with a Synod handshake");
    }
  }

  private String tooLong(int length, ByteBuf in) {
    return handshakeDone
        ? "a frame of " + Integer.toUnsignedString(length) + " bytes is announced, "
            + NettySettings.MAX_FRAME.key() + " = " + limits.maxFrame()
        : "it does not begin with a Synod handshake but with '" + show(in, SHOWN) + "'";
  }

  private void watch(ChannelHandlerContext ctx) {
    silence = heard ? 0 : silence + 1;
    heard = false;
    if (silence >= limits.silentPings()) {
      endSilent(ctx, "nothing was received for " + silence * limits.pingMillis() + "ms");
    } else {
      ping(ctx);
    }
  }

  static void ping(ChannelHandlerContext ctx) {
    ctx.writeAndFlush(HEARTBEAT.duplicate(), ctx.voidPromise());
  }

  /** Closes the connection, and reports the reason once. */
  final void end(ChannelHandlerContext ctx, String reason) {
    if (!done) {
      done = true;
      fault(ctx, reason);
      ctx.close();
    }
  }

  private void endSilent(ChannelHandlerContext ctx, String reason) {
    if (!done) {
      done = true;
      silence(ctx, reason);
      ctx.close();
    }
  }

  /** Reads no more, because the connection is being closed. */
  final void stopReading() {
    done = true;
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    Throwable root = cause.getCause() == null ? cause : cause.getCause();
    if (root instanceof NotSslRecordException && !handshakeDone) {
      end(ctx, Mismatch.NO_TLS);
    } else if (root instanceof SSLException) {
      end(ctx, Mismatch.TLS_FAILED + root.getMessage());
    } else if (cause instanceof IOException) {
      // The other side has closed the connection; closing the channel notifies all listeners.
      ctx.close();
    } else {
      end(ctx, root instanceof IllegalArgumentException ? root.getMessage() : root.toString());
    }
  }

  /** The first bytes in readable form, for the log. */
  private static String show(ByteBuf bytes, int most) {
    StringBuilder text = new StringBuilder();
    int end = bytes.readerIndex() + Math.min(most, bytes.readableBytes());
    for (int i = bytes.readerIndex(); i < end; i++) {
      byte b = bytes.getByte(i);
      text.append(b >= ' ' && b < 127 ? String.valueOf((char) b) : String.format("\\x%02x", b));
    }
    return text.toString();
  }
}
