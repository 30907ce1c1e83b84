package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.synod.api.node.Traffic;
import io.synod.server.kv.Reply;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The position of one request in the order of replies. Event loop only. */
final class PendingReply {
  /** Two links of 250 kB a second need 8 s for a megabyte; the usual time-out covers the rest. */
  private static final int BYTES_PER_SECOND = 200_000;

  private final boolean writes;
  private final boolean resp3;
  private final boolean cluster;
  private final long since;
  /** The reply that the client gets: this one, or the one of which it is a part. */
  private PendingReply whole = this;
  private Optional<ServiceState> service = Optional.empty();
  private UnaryOperator<ByteBuffer> reader = UnaryOperator.identity();
  private ByteBuffer reply;
  private Traffic.Answer kind = Traffic.Answer.UNKNOWN;
  private long held;
  private long extraSeconds;

  /**
   * For a request that arrived at this time.
   *
   * @param writes whether it may change data, so that its outcome can be unknown
   * @param cluster whether its client expects the errors of Redis Cluster
   */
  PendingReply(boolean writes, boolean resp3, boolean cluster, long since) {
    this.writes = writes;
    this.resp3 = resp3;
    this.cluster = cluster;
    this.since = since;
  }

  /** For the answer of one shard of several, which {@code then} gets in RESP2, also an error. */
  PendingReply part(Consumer<ByteBuffer> then) {
    PendingReply part = new PendingReply(writes, false, cluster, since);
    part.whole = this;
    part.read(answer -> {
      then.accept(answer);
      return answer;
    });
    return part;
  }

  boolean belongsTo(PendingReply other) {
    return whole == other;
  }

  /** The request needs that replica. */
  void waitsFor(ServiceState replica) {
    service = Optional.of(replica);
  }

  Optional<ServiceState> service() {
    return service;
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

  Traffic.Answer kind() {
    return kind;
  }

  boolean isAnswered() {
    return reply != null;
  }

  /** The bytes of memory to release after this reply was written. */
  long held() {
    return held;
  }

  void hold(long bytes) {
    whole.held += bytes;
  }

  /** Lets {@code then} read the node's reply and return the one for the client, in RESP2. */
  void read(UnaryOperator<ByteBuffer> then) {
    reader = then;
  }

  /** Sets the node's reply, in RESP2. Only the first one counts. */
  void complete(ByteBuffer answer) {
    if (reply == null) {
      ByteBuffer shown = reader.apply(answer);
      kind = ReplyKinds.of(shown);
      reply = resp3 ? Resp3Converter.convert(shown) : shown;
    }
  }

  void complete(byte[] answer) {
    complete(ByteBuffer.wrap(answer));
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
    complete(Reply.error((cluster ? "TRYAGAIN" : "UNAVAILABLE") + " nothing was done: " + detail));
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
