package io.synod.admin.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.Future;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Handles one request per connection, then closes it, so that no client can use it without limit;
 * only the events continue. A client has a limited time to send its request, and the same time to
 * read the answer, or each part of a stream. What answers limits the time in between.
 */
final class AdminHandler extends SimpleChannelInboundHandler<HttpObject> {
  private static final int LARGEST_BODY = 16 << 10;
  /** A page loads only files of this port, and no other page can contain it. */
  private static final String POLICY =
      "default-src 'self'; img-src data:; frame-ancestors 'none'";

  /** What a request must pass. */
  record Guard(RequestCheck check, AdminAccess access) {}

  private final HttpRoutes routes;
  private final EventStream events;
  /** Asked at the request, when it is known whether the connection uses TLS. */
  private final Supplier<Guard> guard;
  /** Asked once, when the work for the request begins. */
  private final BooleanSupplier admission;
  private final Duration stall;
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private HttpRequest head;
  private Optional<UploadedBody> upload = Optional.empty();
  private boolean closing;
  private Future<?> deadline;

  AdminHandler(HttpRoutes routes, EventStream events, Supplier<Guard> guard,
      BooleanSupplier admission, Duration stall) {
    this.routes = routes;
    this.events = events;
    this.guard = guard;
    this.admission = admission;
    this.stall = stall;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    setDeadline(ctx);
  }

  private void setDeadline(ChannelHandlerContext ctx) {
    deadline = ctx.executor().schedule(() -> ctx.close(), stall.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (deadline != null) {
      deadline.cancel(false);
    }
    upload.ifPresent(body -> body.end(Optional.of("the connection has ended before the body")));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, HttpObject object) {
    if (closing) {
      return; // everything after the first request is ignored
    }
    if (object.decoderResult().isFailure()) {
      refuse(ctx, AdminResponse.error(HttpResponseStatus.BAD_REQUEST, "this is not an HTTP"
          + " request"));
    } else if (object instanceof HttpRequest request) {
      begin(ctx, request);
    }
    if (!closing && object instanceof HttpContent content) {
      upload.ifPresentOrElse(body -> pass(ctx, content, body), () -> take(ctx, content));
    }
  }

  private void begin(ChannelHandlerContext ctx, HttpRequest request) {
    head = request;
    Optional<Function<InputStream, CompletionStage<AdminResponse>>> taker =
        routes.upload(new AdminRequest(request.method(), request.uri(), new byte[0]));
    if (taker.isPresent()) {
      guard.get().check().rejectedUpload(request).or(() -> denied(ctx)).or(this::crowded)
          .ifPresentOrElse(response -> refuse(ctx, response), () -> beginUpload(ctx, taker.get()));
    } else if (HttpUtil.getContentLength(request, 0L) > LARGEST_BODY) {
      refuseBody(ctx);
    } else {
      guard.get().check().rejected(request).or(() -> denied(ctx))
          .ifPresent(response -> refuse(ctx, response));
    }
  }

  /** An early answer waits for the end of the body, because clients read none before. */
  private void beginUpload(
      ChannelHandlerContext ctx, Function<InputStream, CompletionStage<AdminResponse>> taker) {
    deadline.cancel(false);
    UploadedBody content = new UploadedBody(ctx.channel(), stall);
    upload = Optional.of(content);
    taker.apply(content).thenAccept(response -> {
      content.close();
      content.arrived().thenRunAsync(() -> answer(ctx, response), ctx.executor());
    });
  }

  private void pass(ChannelHandlerContext ctx, HttpContent part, UploadedBody content) {
    Optional<AdminResponse> denial =
        part instanceof LastHttpContent ? denied(ctx) : Optional.empty();
    if (denial.isPresent()) {
      setDeadline(ctx);
      refuse(ctx, denial.get());
      return;
    }
    content.add(ByteBufUtil.getBytes(part.content()));
    if (part instanceof LastHttpContent) {
      closing = true;
      content.end(Optional.empty());
    }
  }

  /** The answer if the client lacks the role for its request at this moment. */
  private Optional<AdminResponse> denied(ChannelHandlerContext ctx) {
    return guard.get().access().rejected(head, PortSecurity.certificateOf(ctx.channel()));
  }

  private Optional<AdminResponse> crowded() {
    return admission.getAsBoolean() ? Optional.empty() : Optional.of(AdminResponse.error(
        HttpResponseStatus.SERVICE_UNAVAILABLE, "too many requests are open: try again, or raise"
            + " synod.admin.max-connections and ulimit -n"));
  }

  private void take(ChannelHandlerContext ctx, HttpContent content) {
    int length = content.content().readableBytes();
    if (body.size() + length > LARGEST_BODY) {
      refuseBody(ctx);
      return;
    }
    byte[] bytes = new byte[length];
    content.content().readBytes(bytes);
    body.writeBytes(bytes);
    if (content instanceof LastHttpContent) {
      // The body may have come much later than the head.
      Optional<AdminResponse> denial = denied(ctx).or(this::crowded);
      if (denial.isPresent()) {
        refuse(ctx, denial.get());
        return;
      }
      closing = true;
      deadline.cancel(false);
      ask(ctx, new AdminRequest(head.method(), head.uri(), body.toByteArray()));
    }
  }

  private void ask(ChannelHandlerContext ctx, AdminRequest request) {
    if (request.path().equals(EventStream.PATH) && request.method().equals(HttpMethod.GET)) {
      events.follow(ctx.channel(), () -> denied(ctx).isEmpty());
      return;
    }
    Optional<CompletionStage<InputStream>> stream = routes.stream(request);
    if (stream.isPresent()) {
      stream.get().whenComplete((content, failure) -> ctx.executor().execute(() -> {
        if (failure == null) {
          StreamSender.send(ctx, content, stall);
        } else {
          answer(ctx, HttpRoutes.failed(failure));
        }
      }));
      return;
    }
    routes.answer(request).thenAccept(
        response -> ctx.executor().execute(() -> answer(ctx, response)));
  }

  private void answer(ChannelHandlerContext ctx, AdminResponse response) {
    if (ctx.channel().isActive()) {
      setDeadline(ctx);
      send(ctx, response, ChannelFutureListener.CLOSE);
    }
  }

  private void refuseBody(ChannelHandlerContext ctx) {
    refuse(ctx, AdminResponse.error(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
        "the body of this request may have at most " + LARGEST_BODY + " bytes"));
  }

  /**
   * Reads and drops the rest of the request until the client closes the connection or the time is
   * over. If the server closed a connection with unread bytes, the client might not get the answer.
   */
  private void refuse(ChannelHandlerContext ctx, AdminResponse response) {
    closing = true;
    send(ctx, response, sent -> ((DuplexChannel) ctx.channel()).shutdownOutput());
  }

  private static void send(
      ChannelHandlerContext ctx, AdminResponse adminResponse, ChannelFutureListener afterwards) {
    DefaultFullHttpResponse response = new DefaultFullHttpResponse(
        HttpVersion.HTTP_1_1, adminResponse.status(), Unpooled.wrappedBuffer(adminResponse.body()));
    response.headers()
        .set(HttpHeaderNames.CONTENT_TYPE, adminResponse.type())
        .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY)
        .set(HttpHeaderNames.CONTENT_LENGTH, adminResponse.body().length)
        .set(HttpHeaderNames.CONNECTION, "close");
    if (adminResponse.status().equals(HttpResponseStatus.UNAUTHORIZED)) {
      // A browser then asks for the name and the password.
      response.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Basic realm=\"synod\"");
    }
    ctx.writeAndFlush(response).addListener(afterwards);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    ctx.close();
  }
}
