package io.synod.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.synod.api.message.Message;
import io.synod.api.transport.MessageCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the messages of the loop. A message that is sent to several peers in succession is
 * encoded once; if it is large, all peers share its bytes. Loop thread only.
 */
final class BatchEncoder {
  /** Netty does not reuse very large buffers, and the JVM fills each new one with zeros. */
  private static final int PIECE = 128 * 1024;

  private final MessageCodec codec;
  private final ByteBufAllocator allocator;
  /** The frame of a large message, in pieces. */
  private final List<ByteBuf> shared = new ArrayList<>();
  private Message last;
  private ByteBuffer encoded;

  BatchEncoder(MessageCodec codec, ByteBufAllocator allocator) {
    this.codec = codec;
    this.allocator = allocator;
  }

  /** Encodes a message, which becomes the current one; returns its length without the header. */
  int encode(Message message) {
    if (message != last) {
      forget();
      encoded = codec.encode(message);
      last = message;
    }
    return encoded.remaining();
  }

  /** Adds the current message to a batch. */
  void addTo(FrameBatch batch) {
    if (encoded.remaining() <= FrameBatch.SMALL) {
      batch.add(allocator, encoded.duplicate());
    } else {
      if (shared.isEmpty()) {
        share(encoded.duplicate());
      }
      shared.forEach(piece -> batch.addShared(piece.retainedDuplicate()));
    }
  }

  private void share(ByteBuffer content) {
    int end = content.limit();
    while (content.position() < end) {
      int header = shared.isEmpty() ? Integer.BYTES : 0;
      int size = Math.min(PIECE - header, end - content.position());
      ByteBuf piece = allocator.directBuffer(header + size);
      if (header > 0) {
        piece.writeInt(content.remaining());
      }
      shared.add(piece.writeBytes(content.limit(content.position() + size)));
    }
  }

  /** Must be called at the end of a turn; releases the current message. */
  void forget() {
    last = null;
    shared.forEach(ByteBuf::release);
    shared.clear();
  }
}
