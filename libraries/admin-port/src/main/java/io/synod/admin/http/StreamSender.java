package io.synod.admin.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/**
 * Answers a request with a stream of any length, such as a snapshot. A thread of its own reads it,
 * because it may wait for a disk or for another host, while the port must answer probes.
 */
final class StreamSender {
  private static final SafeLog LOG = SafeLog.of(StreamSender.class);
  private static final int CHUNK = 64 << 10;

  private StreamSender() {}

  /** Sends the content and closes it, also if the client reads nothing for {@code stall}. */
  static void send(ChannelHandlerContext ctx, InputStream content, Duration stall) {
    Thread thread = new Thread(() -> {
      try (content) {
        copy(content, ctx, stall);
      } catch (IOException e) {
        LOG.warn("an answer of the admin port is cut off: {}", e.toString());
      } finally {
        ctx.close();
      }
    }, "synod-admin-stream");
    thread.setDaemon(true);
    thread.start();
  }

  private static void copy(InputStream content, ChannelHandlerContext ctx, Duration stall)
      throws IOException {
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    head.headers()
        .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_OCTET_STREAM)
        .set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED)
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    Object next = head;
    while (arrives(ctx.writeAndFlush(next), stall) && !(next instanceof LastHttpContent)) {
      byte[] chunk = content.readNBytes(CHUNK);
      next = chunk.length == 0 ? LastHttpContent.EMPTY_LAST_CONTENT
          : new DefaultHttpContent(Unpooled.wrappedBuffer(chunk));
    }
  }

  private static boolean arrives(ChannelFuture write, Duration stall) {
    return write.awaitUninterruptibly(stall.toMillis()) && write.isSuccess();
  }
}
