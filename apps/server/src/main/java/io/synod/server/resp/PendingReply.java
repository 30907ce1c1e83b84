package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.synod.api.model.InstanceId;
import io.synod.server.kv.Reply;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** The position of one request in the order of replies. Event loop only. */
final class PendingReply {
  /** Two links of 250 kB a second need 8 s for a megabyte; the usual time-out covers the rest. */
  private static final int BYTES_PER_SECOND = 200_000;

  private final boolean writes;
  private final boolean resp3;
  private final long since;
  private UnaryOperator<ByteBuffer> reader = UnaryOperator.identity();
  private ByteBuffer reply;
  private InstanceId index = InstanceId.NONE;
  private long held;
  private long extraSeconds;

  /**
   * For a request that arrived at this time.
   *
   * @param writes whether it may change data, so that its outcome can be unknown
   */
  PendingReply(boolean writes, boolean resp3, long since) {
    this.writes = writes;
    this.resp3 = resp3;
    this.since = since;
  }

  long since() {
    return since;
  }

  /** The request has a command of that size. */
  void carries(int bytes) {
    extraSeconds = writes ? bytes / BYTES_PER_SECOND : 0;
  }

  /** The time that a large write gets beyond the time-out. */
  long extraNanos() {
    return TimeUnit.SECONDS.toNanos(extraSeconds);
  }

  boolean isAnswered() {
    return reply != null;
  }

  /** The log index that the reply shows. */
  InstanceId index() {
    return index;
  }

  /** The bytes of memory to release after this reply was written. */
  long held() {
    return held;
  }

  void hold(long bytes) {
    held += bytes;
  }

  /** Lets {@code then} read the node's reply and return the one for the client, in RESP2. */
  void read(UnaryOperator<ByteBuffer> then) {
    reader = then;
  }

  /** Sets the node's reply, in RESP2. Only the first one counts. */
  void complete(ByteBuffer answer, InstanceId at) {
    if (reply == null) {
      index = at;
      ByteBuffer shown = reader.apply(answer);
      reply = resp3 ? Resp3Converter.convert(shown) : shown;
    }
  }

  void complete(byte[] answer) {
    complete(ByteBuffer.wrap(answer), InstanceId.NONE);
  }

  /** The node has received the request, but its outcome is not known. */
  void outcomeUnknown(String detail) {
    if (writes) {
      complete(Reply.error("TIMEOUT outcome unknown: " + detail));
    } else {
      nothingDone(detail);
    }
  }

  void nothingDone(String detail) {
    complete(Reply.error("UNAVAILABLE nothing was done: " + detail));
  }

  /** The bytes of the reply that were not written yet. */
  int remaining() {
    return reply.remaining();
  }

  /**
   * Writes at most {@code max} further bytes of the reply; returns whether the reply is complete.
   */
  boolean writeTo(ByteBuf out, int max) {
    int length = Math.min(max, reply.remaining());
    out.writeBytes(reply.slice(reply.position(), length));
    reply.position(reply.position() + length);
    return !reply.hasRemaining();
  }
}
