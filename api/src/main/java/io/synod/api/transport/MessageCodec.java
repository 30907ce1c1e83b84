package io.synod.api.transport;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.storage.DurableRecord;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes and decodes messages and records. One thread at a time uses an instance. Decoding checks
 * everything: any input results in a valid record or a {@link MalformedException}.
 */
public interface MessageCodec {
  /**
   * The id with which this codec labels the messages of its node; it changes at most once, from
   * {@link ClusterId#NONE}. Any thread; does not block. A transport that does not encode messages
   * passes it to {@link io.synod.api.message.Labeled} itself.
   */
  default ClusterId cluster() {
    return ClusterId.NONE;
  }

  /**
   * Encodes a message; the buffer is valid until the next call on this codec.
   */
  ByteBuffer encode(Message message);

  /**
   * The bytes of {@link #encode} in parts, which may refer to large values instead of copying them.
   * The parts are valid until the next call on this codec, and their bytes must not be changed.
   */
  default List<ByteBuffer> encodeInParts(Message message) {
    return List.of(encode(message));
  }

  /** Decodes a message; the values in it are copied from the buffer. */
  Message decode(ByteBuffer bytes) throws MalformedException;

  /** Encodes a client message; the buffer is valid until the next call on this codec. */
  ByteBuffer encodeClient(ClientMessage message);

  /** Decodes a client message. */
  ClientMessage decodeClient(ByteBuffer bytes) throws MalformedException;

  /** Encodes a journal record; the buffer is valid until the next call on this codec. */
  ByteBuffer encodeRecord(DurableRecord record);

  /** Decodes a journal record. */
  DurableRecord decodeRecord(ByteBuffer bytes) throws MalformedException;

  /** The bytes are not a valid message; the receiver closes the connection that they came from. */
  final class MalformedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** {@code message} says what is wrong. */
    public MalformedException(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
