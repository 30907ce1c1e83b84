package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.synod.admin.http.PortSecurity;
import io.synod.api.node.Traffic;
import io.synod.security.SafeLog;
import io.synod.server.kv.Reply;
import io.synod.transport.pipeline.TlsDetector;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * One connection of a Redis client: reads bytes, passes requests to the session, and sends replies
 * in order. Everything except {@link #execute} runs on the connection's event loop. Nothing is read
 * while requests wait, or while the client does not read its replies.
 */
final class RespConnection extends ChannelInboundHandlerAdapter {
  private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final SafeLog LOG = SafeLog.of(RespConnection.class);
  private static final int NANOS_IN_MILLI = 1_000_000;
  private static final long LAST_RESULTS_NANOS = 200_000_000;
  private static final int WRITTEN_AT_ONCE = 64 << 10;
  /**
   * The most bytes that one read may add. Above {@link PortMemory}'s small size, so that
   * connections that complete their requests go first.
   */
  private static final int READ_AT_ONCE = 128 << 10;

  private final RespConfig config;
  private final PortMemory memory;
  private final Traffic traffic;
  private final RespParser parser;
  private final ShardSenders senders;
  private final RespSession session;
  private final ArrayDeque<PendingReply> slots = new ArrayDeque<>();
  private ChannelHandlerContext context;
  private ByteBuf input;
  private long inputBytes;
  private long held;
  private long replyBytes;
  /** Whether requests that were read wait for earlier ones. */
  private boolean waiting;
  /** Whether an incomplete request waits for memory. */
  private boolean paused;
  private boolean closing;
  private boolean tls;
  private boolean advancing;
  private long heard;
  private long stuckSince;

  RespConnection(RespServer server, SharedWrites writes) {
    config = server.config();
    memory = server.memory();
    traffic = server.traffic();
    parser = new RespParser(config.maxRequest());
    senders = new ShardSenders(this, server, writes);
    session = new RespSession(this, senders, server);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
    heard = System.nanoTime();
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    closing = true;
    senders.close();
    session.close();
    // A client with a short time-out hangs up before it gets an error.
    slots.forEach(reply -> traffic.count(reply.kind()));
    slots.forEach(this::releaseReply);
    slots.clear();
    releaseInput();
    hold(-inputBytes);
    inputBytes = 0;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (closing) {
      bytes.release();
      return;
    }
    tls = TlsDetector.usesTls(ctx.channel());
    heard = System.nanoTime();
    session.arrived(heard);
    input = input == null ? bytes
        : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), input, bytes);
    advance();
  }

  boolean usesTls() {
    return tls;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent completion && completion.isSuccess()) {
      PortSecurity.certificateOf(ctx.channel()).ifPresent(session::identify);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    stuckSince = System.nanoTime();
    advance();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause.getCause() instanceof SSLException failure) {
      // The message about plain text has its bytes, which may be a password.
      LOG.info("closed the connection of {}, which must use TLS: {}", ctx.channel().remoteAddress(),
          failure instanceof NotSslRecordException ? "it sent plain text" : failure.getMessage());
    } else if (!(cause instanceof IOException)) {
      LOG.warn("closed the connection of {} because of an unexpected"
          + " error", ctx.channel().remoteAddress(), cause);
    }
    ctx.close();
  }

  /** Requests that wait get no answer. */
  void close() {
    context.close();
  }

  /** Runs a task on the event loop. May be called on any thread. */
  void execute(Runnable task) {
    try {
      context.executor().execute(task);
    } catch (RejectedExecutionException e) {
      LOG.debug("the port is closed; this answer is dropped");
    }
  }

  /** Sends the available replies and handles requests, until one of both must wait. */
  void advance() {
    if (advancing || !context.channel().isActive()) {
      return;
    }
    advancing = true;
    try {
      do {
        sendReplies();
        if (context.channel().isWritable()) {
          takeRequests();
          senders.send();
        }
      } while (context.channel().isWritable() && hasReply());
      countInput();
    } finally {
      advancing = false;
    }
    context.channel().config().setAutoRead(
        !waiting && !paused && !closing && context.channel().isWritable());
    if (closing && slots.isEmpty()) {
      context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }
  }

  private boolean hasReply() {
    return !slots.isEmpty() && slots.peek().isAnswered();
  }

  private void sendReplies() {
    ByteBuf out = null;
    while (hasReply() && context.channel().isWritable()) {
      PendingReply reply = slots.peek();
      if (out == null) {
        out = context.alloc().ioBuffer(Math.min(WRITTEN_AT_ONCE, reply.remaining()));
      }
      if (reply.writeTo(out, WRITTEN_AT_ONCE - out.readableBytes())) {
        slots.remove();
        traffic.count(reply.kind());
        releaseReply(reply);
      }
      if (out.readableBytes() == WRITTEN_AT_ONCE) {
        write(out);
        out = null;
      }
    }
    if (out != null) {
      write(out);
    }
    context.flush();
  }

  private void write(ByteBuf out) {
    long bytes = out.capacity();
    hold(bytes);
    context.write(out).addListener(written -> hold(-bytes));
  }

  private void takeRequests() {
    try {
      waiting = false;
      RespParser.Found found = null;
      while (!closing && !waiting
          && (session.isExecuting() || input != null && found != RespParser.Found.MORE)) {
        if (slots.size() >= config.maxOutstanding() || replyBytes > config.maxOutput()) {
          waiting = true;
          return;
        }
        if (session.isExecuting()) {
          waiting = !session.executeNext();
          continue;
        }
        found = parser.next(input);
        if (found == RespParser.Found.TOO_LARGE) {
          session.tooLarge();
        } else if (found == RespParser.Found.REQUEST) {
          waiting = !session.handle(parser, input);
          if (!waiting) {
            parser.consume(input);
          }
        }
      }
    } catch (ProtocolException e) {
      refuse(e);
    }
    if (input != null && (closing || !input.isReadable())) {
      releaseInput();
    }
  }

  /**
   * Answers the earlier requests, then sends an error, then closes the connection. If requests were
   * lines of words, a web page may have made a browser send all of them, so none of the remaining
   * ones is carried out.
   */
  private void refuse(ProtocolException error) {
    if (parser.hasInline()) {
      senders.drop();
      slots.forEach(this::releaseReply);
      slots.clear();
      LOG.info("closed the connection of {} without running its last requests: {}",
          context.channel().remoteAddress(), error.getMessage());
    }
    session.answer(Reply.error(error.getMessage()));
    closing = true;
  }

  private void releaseInput() {
    if (input != null) {
      input.release();
      input = null;
    }
  }

  /**
   * Counts the bytes that were read and not handled yet. An incomplete request waits while the port
   * has no memory.
   */
  private void countInput() {
    long now = input == null ? 0 : input.capacity() + parser.bytes();
    hold(now - inputBytes);
    inputBytes = now;
    if (input != null && !waiting && !paused && memory.isFull()) {
      paused = !memory.take(READ_AT_ONCE, () -> execute(this::resume));
      if (!paused) {
        memory.give(READ_AT_ONCE);
      }
    }
  }

  private void resume() {
    memory.give(READ_AT_ONCE);
    paused = false;
    advance();
  }

  /** Appends a reply to the order of replies. */
  void add(PendingReply reply) {
    slots.add(reply);
  }

  /** Counts memory that this connection uses until its client sends more or reads. */
  void hold(long bytes) {
    held += bytes;
    if (bytes > 0) {
      memory.add(bytes);
    } else if (bytes < 0) {
      memory.give(-bytes);
    }
  }

  /** Counts memory that this connection uses until the reply was written. */
  void hold(PendingReply reply, long bytes) {
    reply.hold(bytes);
    replyBytes += bytes;
    hold(bytes);
  }

  private void releaseReply(PendingReply reply) {
    replyBytes -= reply.held();
    hold(-reply.held());
  }

  /** Whether no request is in progress and the client has sent nothing for some time. */
  boolean isIdle(long now) {
    return !isWaiting() && now - heard > QUIET_NANOS;
  }

  /** Whether a request, complete or not, waits for memory. */
  boolean isWaiting() {
    return waiting || paused;
  }

  long held() {
    return held;
  }

  /**
   * Closes the connection: others have waited long for memory, and no other connection of this loop
   * uses more.
   */
  void cutForMemory() {
    LOG.debug("closed the connection of {}", this);
    context.close();
  }

  @Override
  public String toString() {
    return context.channel().remoteAddress() + " with " + held + " bytes";
  }

  /** Reads nothing more, and closes the connection when all requests are answered. */
  void closeWhenAnswered() {
    closing = true;
    advance();
  }

  /** Checks for requests and clients that take too long. Called a few times a second. */
  void check(long now) {
    while (!slots.isEmpty() && !hasReply()) {
      Optional<ServiceState> service = slots.peek().service();
      // A node that has become an auxiliary or was removed gets no more results.
      boolean serves = service.map(ServiceState::hasData).orElse(true);
      long limit = serves ? config.timeoutNanos() + slots.peek().extraNanos() : LAST_RESULTS_NANOS;
      if (now - slots.peek().since() <= limit) {
        break;
      }
      senders.timeOut(slots.peek(), serves
          ? "no answer within " + limit / NANOS_IN_MILLI + " ms"
              + service.map(ServiceState::problem).orElse("")
          : "this node keeps no data any more; connect to another one");
      advance();
    }
    if (waiting && slots.isEmpty()) {
      advance(); // the request may wait for the log format, or for a replica
    }
    boolean halfRequest = !waiting && !paused && parser.inRequest(input);
    boolean stuck = !context.channel().isWritable() && now - stuckSince > config.stallNanos();
    boolean idle = slots.isEmpty() && !waiting && now - heard > config.idleNanos();
    if (stuck || idle || halfRequest && now - heard > config.stallNanos()) {
      LOG.debug("connection of {} closed: idle or stalled", context.channel().remoteAddress());
      context.close();
    }
  }
}
