package io.synod.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Frames for one receiver. Small ones are copied together into chunks, large ones are slices of
 * bytes that other batches share. Used by one thread at a time.
 */
final class FrameBatch {
  /** Up to this size, copying a frame is cheaper than a separate buffer. */
  static final int SMALL = 4096;

  /** Most batches have one short message, and Netty finds small buffers faster. */
  private static final int FIRST_CHUNK = 512;
  private static final int CHUNK = 32 * 1024;

  private final List<ByteBuf> buffers = new ArrayList<>(4);
  private ByteBuf tail;
  private long size;

  long size() {
    return size;
  }

  /** Adds a frame that only this batch sends. */
  void add(ByteBufAllocator allocator, ByteBuffer content) {
    int length = content.remaining();
    if (tail == null || tail.writableBytes() < length + Integer.BYTES) {
      int usual = tail == null ? FIRST_CHUNK : CHUNK;
      tail = allocator.directBuffer(Math.max(usual, length + Integer.BYTES));
      buffers.add(tail);
    }
    tail.writeInt(length).writeBytes(content);
    size += length + Integer.BYTES;
  }

  /** Adds the next piece of a frame that other batches send, too; takes over one reference. */
  void addShared(ByteBuf piece) {
    // With TLS, a buffer that could be written would get the next frames of one receiver appended.
    buffers.add(piece.asReadOnly());
    tail = null;
    size += piece.readableBytes();
  }

  /** Removes what the socket takes of a batch with one chunk; returns how many bytes that are. */
  int writeDirectly(Channel channel) {
    if (buffers.size() != 1 || tail == null) {
      return 0;
    }
    int taken = Sockets.send(channel, tail.internalNioBuffer(0, tail.writerIndex()));
    tail.skipBytes(taken);
    size -= taken;
    if (size == 0) {
      release();
    }
    return taken;
  }

  /** Whether a socket has taken a part of it. */
  boolean isBegun() {
    return tail != null && tail.readerIndex() > 0;
  }

  /** Writes and flushes all frames; the future completes with the last one. */
  ChannelFuture writeTo(Channel channel) {
    int last = buffers.size() - 1;
    for (int i = 0; i < last; i++) {
      channel.write(buffers.get(i), channel.voidPromise());
    }
    return channel.writeAndFlush(buffers.get(last));
  }

  /**
   * Writes all frames in pieces, without a flush. {@code taken} gets the size of each piece when
   * the operating system has accepted it, or when the connection is closed.
   */
  void writeInPieces(Channel channel, int pieceBytes, IntConsumer taken) {
    for (ByteBuf buffer : buffers) {
      for (int left = buffer.readableBytes(); left > 0; left -= pieceBytes) {
        int length = Math.min(pieceBytes, left);
        ByteBuf piece = length == buffer.writerIndex() ? buffer.retain()
            : buffer.readRetainedSlice(length).asReadOnly();
        channel.write(piece).addListener(done -> taken.accept(length));
      }
    }
    release();
  }

  void release() {
    buffers.forEach(ByteBuf::release);
    buffers.clear();
    tail = null;
  }
}
