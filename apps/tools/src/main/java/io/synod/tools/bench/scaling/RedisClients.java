package io.synod.tools.bench.scaling;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Fork;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * The process with the Redis clients: {@code RedisClients PORT CONNECTIONS SECONDS}. Each
 * connection sends a {@code SET} of 128 bytes as soon as the previous one is answered. Sends one
 * row.
 */
final class RedisClients {
  private static final int VALUE = 128;
  private static final int THREE_DIGITS = 3;
  private static final double NANOS_PER_MICRO = 1_000;

  private final Recorder nanos = new Recorder(TimeUnit.MINUTES.toNanos(10), THREE_DIGITS);
  private final CountDownLatch failed = new CountDownLatch(1);

  private RedisClients() {}

  public static void main(String[] args) throws InterruptedException {
    int status = new RedisClients().run(
        Integer.parseInt(args[0]), Integer.parseInt(args[1]), Integer.parseInt(args[2]));
    System.exit(status);
  }

  private int run(int port, int connections, int seconds) throws InterruptedException {
    EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    Bootstrap bootstrap = new Bootstrap().group(group).channel(NioSocketChannel.class)
        .option(ChannelOption.TCP_NODELAY, true)
        .handler(new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel channel) {
            channel.pipeline().addLast(new Client(channel.hashCode()));
          }
        });
    List<Channel> channels = new ArrayList<>();
    for (int i = 0; i < connections; i++) {
      channels.add(bootstrap.connect("127.0.0.1", port).sync().channel());
    }
    channels.forEach(channel -> channel.pipeline().fireUserEventTriggered(this));
    if (failed.await(seconds, TimeUnit.SECONDS)) { // warms up
      return 1;
    }
    nanos.getIntervalHistogram();
    long from = System.nanoTime();
    if (failed.await(seconds, TimeUnit.SECONDS)) {
      return 1;
    }
    Histogram measured = nanos.getIntervalHistogram();
    double took = (System.nanoTime() - from) / 1e9;
    Fork.send(new Row().put("throughput", measured.getTotalCount() / took)
        .put("p50Micros", measured.getValueAtPercentile(50) / NANOS_PER_MICRO)
        .put("p99Micros", measured.getValueAtPercentile(99) / NANOS_PER_MICRO));
    return 0;
  }

  private final class Client extends SimpleChannelInboundHandler<ByteBuf> {
    private final byte[] request;
    private long sentAt;

    Client(int key) {
      request = ("*3\r\n$3\r\nSET\r\n$8\r\n" + String.format("%08x", key) + "\r\n$" + VALUE
          + "\r\n" + "x".repeat(VALUE) + "\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object begin) {
      send(context);
    }

    private void send(ChannelHandlerContext context) {
      sentAt = System.nanoTime();
      context.writeAndFlush(Unpooled.wrappedBuffer(request));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf reply) {
      if (reply.getByte(reply.readerIndex()) != '+') {
        fail(reply.toString(StandardCharsets.UTF_8));
      } else if (reply.getByte(reply.writerIndex() - 1) == '\n') {
        nanos.recordValue(System.nanoTime() - sentAt);
        send(context);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      fail("the node has closed a connection");
    }

    private void fail(String why) {
      System.err.println(why.strip());
      failed.countDown();
    }
  }
}
