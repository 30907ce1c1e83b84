package io.synod.server.http;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpChunkedInput;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.stream.ChunkedStream;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.handler.timeout.WriteTimeoutHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Answers a request with a stream of any length, such as a snapshot. */
final class StreamSender {
  private static final int CHUNK = 64 << 10;

  private StreamSender() {}

  /** Sends the content and closes it, also if the client reads nothing for {@code stall}. */
  static void send(ChannelHandlerContext ctx, InputStream content, Duration stall) {
    if (!ctx.channel().isActive()) {
      close(content);
      return;
    }
    ChannelPipeline pipeline = ctx.pipeline();
    pipeline.addBefore(ctx.name(), "stall", new WriteTimeoutHandler(
        stall.toMillis(), TimeUnit.MILLISECONDS));
    pipeline.addBefore(ctx.name(), "chunks", new ChunkedWriteHandler());
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    head.headers()
        .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_OCTET_STREAM)
        .set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED)
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    ctx.write(head);
    ctx.writeAndFlush(new HttpChunkedInput(new ChunkedStream(content, CHUNK)))
        .addListener(ChannelFutureListener.CLOSE);
  }

  private static void close(InputStream content) {
    try {
      content.close();
    } catch (IOException e) {
      throw new UncheckedIOException("a snapshot that was only read", e);
    }
  }
}
