package io.synod.transport.netty;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.synod.api.transport.MessageCodec;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The threads of one transport, its open channels, and one codec for each thread. */
public final class EventLoops implements AutoCloseable {
  private static final int LEAVING_SECONDS = 10;

  private final EventLoopGroup group;
  private final Supplier<MessageCodec> makeCodec;
  private final Map<EventLoop, MessageCodec> codecs = new ConcurrentHashMap<>();
  private final ChannelGroup channels =
      new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private volatile Optional<PolledEventLoop> polled = Optional.empty();

  EventLoops(String name, int threads, Supplier<MessageCodec> makeCodec) {
    this.makeCodec = makeCodec;
    AtomicInteger count = new AtomicInteger();
    ThreadFactory factory = task -> thread(task, name, count.getAndIncrement());
    group = new MultiThreadIoEventLoopGroup(threads, factory, Sockets.handler());
  }

  /** Daemon threads: the owner of a node, not its sockets, decides how long the process runs. */
  private static Thread thread(Runnable task, String name, int number) {
    Thread thread = new FastThreadLocalThread(
        task, number == 0 ? name : name + "-" + number);
    thread.setDaemon(true);
    return thread;
  }

  EventLoopGroup group() {
    return group;
  }

  /** One of the event loops, in turn. */
  public EventLoop any() {
    return group.next();
  }

  /** Adds an event loop that the calling thread runs. That thread must call {@link #close}. */
  PolledEventLoop addPolled() {
    polled = Optional.of(new PolledEventLoop());
    return polled.get();
  }

  /** Moves a channel to the event loop of {@link #addPolled}, if there is one. */
  void moveToPolled(Channel channel) {
    polled.ifPresent((EventLoop loop) -> channel.deregister().addListener(done -> {
      if (channel.isActive()) {
        loop.register(channel);
      }
    }));
  }

  MessageCodec codecOf(EventLoop loop) {
    return codecs.computeIfAbsent(loop, l -> makeCodec.get());
  }

  /**
   * Registers a channel, which is closed together with the transport; at once if the transport is
   * already closed.
   */
  void opened(Channel channel) {
    channels.add(channel);
  }

  /**
   * Closes all channels, including later ones, and ends the threads. Returns when they have ended,
   * unless one of them calls this method.
   */
  @Override
  public void close() {
    boolean inside = false;
    for (EventExecutor loop : group) {
      inside |= loop.inEventLoop();
    }
    polled.ifPresent(PolledEventLoop::endDirectWrites);
    Future<?> closing = channels.close();
    polled.ifPresent(loop -> loop.end(LEAVING_SECONDS));
    if (!inside) {
      closing.awaitUninterruptibly(LEAVING_SECONDS, TimeUnit.SECONDS);
    }
    Future<?> ending = group.shutdownGracefully(0, LEAVING_SECONDS, TimeUnit.SECONDS);
    if (!inside) {
      ending.awaitUninterruptibly();
    }
  }
}
