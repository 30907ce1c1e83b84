package io.synod.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.synod.api.message.Message;
import io.synod.api.storage.Journal;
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
  private List<ByteBuffer> parts = List.of();
  private int length;

  BatchEncoder(MessageCodec codec, ByteBufAllocator allocator) {
    this.codec = codec;
    this.allocator = allocator;
  }

  /** Encodes a message, which becomes the current one; returns its length without the header. */
  int encode(Message message) {
    if (message != last) {
      forget();
      parts = codec.encodeInParts(message);
      length = Journal.length(parts);
      last = message;
    }
    return length;
  }

  /** Adds the current message to a batch. */
  void addTo(FrameBatch batch) {
    if (parts.size() == 1 && length <= FrameBatch.SMALL) {
      ByteBuffer whole = parts.get(0);
      int start = whole.position();
      batch.add(allocator, whole);
      whole.position(start);
    } else {
      if (shared.isEmpty()) {
        share();
      }
      shared.forEach(piece -> batch.addShared(piece.retainedDuplicate()));
    }
  }

  private void share() {
    int missing = length;
    ByteBuf piece = newPiece(Integer.BYTES + missing).writeInt(length);
    for (ByteBuffer part : parts) {
      while (part.hasRemaining()) {
        if (!piece.isWritable()) {
          piece = newPiece(missing);
        }
        int count = Math.min(piece.writableBytes(), part.remaining());
        piece.writeBytes(part.slice(part.position(), count));
        part.position(part.position() + count);
        missing -= count;
      }
    }
  }

  private ByteBuf newPiece(int missing) {
    ByteBuf piece = allocator.directBuffer(Math.min(PIECE, missing));
    shared.add(piece);
    return piece;
  }

  /** Must be called at the end of a turn; releases the current message. */
  void forget() {
    last = null;
    parts = List.of();
    shared.forEach(ByteBuf::release);
    shared.clear();
  }
}
