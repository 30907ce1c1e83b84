package io.synod.admin.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Sends events to the open pages of an {@link HttpPort}, as server-sent events. Everything happens
 * on the event loop of the port.
 */
public final class EventStream {
  /** Where the events are. */
  static final String PATH = "/events";

  private record Follower(Channel channel, BooleanSupplier allowed) {}

  private final EventLoop loop;
  private final List<Follower> followers = new ArrayList<>();
  private Supplier<Map<String, ?>> history = Map::of;

  EventStream(EventLoop loop) {
    this.loop = loop;
  }

  /** The thread of the port; it must not be blocked. */
  public EventLoop loop() {
    return loop;
  }

  /** Sets the data of the event {@code history}, which each page gets first. */
  public void history(Supplier<Map<String, ?>> data) {
    history = data;
  }

  /** Sends an event to all open pages. Must be called on the loop. */
  public void send(String name, Map<String, ?> data) {
    followers.removeIf(follower -> !follower.channel().isActive());
    if (followers.isEmpty()) {
      return;
    }
    byte[] event = event(name, data);
    for (Follower follower : followers) {
      if (follower.channel().isWritable() && follower.allowed().getAsBoolean()) {
        follower.channel().writeAndFlush(content(event));
      } else {
        follower.channel().close(); // the browser connects again, and is checked again
      }
    }
  }

  /** Sends events until the client closes the connection, or is not allowed any more. */
  void follow(Channel follower, BooleanSupplier allowed) {
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    head.headers()
        .set(HttpHeaderNames.CONTENT_TYPE, "text/event-stream")
        .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
        .set(HttpHeaderNames.CONNECTION, "close");
    follower.write(head);
    loop.execute(() -> {
      follower.writeAndFlush(content(event("history", history.get())));
      followers.add(new Follower(follower, allowed));
    });
  }

  private static DefaultHttpContent content(byte[] event) {
    return new DefaultHttpContent(Unpooled.wrappedBuffer(event));
  }

  private static byte[] event(String name, Map<String, ?> data) {
    try {
      return ("event: " + name + "\ndata: " + Json.MAPPER.writeValueAsString(data) + "\n\n")
          .getBytes(StandardCharsets.UTF_8);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("an event cannot be written as JSON", e);
    }
  }
}
