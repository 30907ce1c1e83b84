package io.synod.transport.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.ResourceLeakDetector;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Creates sockets with epoll where it is available, otherwise with the JDK. Between two threads,
 * epoll needs a fifth less processor time.
 */
final class Sockets {
  private static final boolean EPOLL = Epoll.isAvailable();

  static {
    // The sampling of leaks takes stack traces, which costs 2 % of the processor time. This copy of
    // Netty is Synod's own, so no application is affected.
    if (System.getProperty("io.netty.leakDetection.level") == null) {
      ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }
  }

  private Sockets() {}

  /** The JDK's selector waits for whole milliseconds, which is too long for a node's timers. */
  static boolean waitsPrecisely() {
    return EPOLL;
  }

  /** Whether the channel is open, and the operating system has all that was written to it. */
  static boolean isDrained(Channel channel) {
    ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
    return channel.isActive() && unsent != null && unsent.totalPendingWriteBytes() == 0;
  }

  /** Gives direct bytes to a socket of epoll, past its pipeline; returns how many it has taken. */
  static int send(Channel channel, ByteBuffer bytes) {
    try {
      return ((Socket) ((UnixChannel) channel).fd()).send(bytes, bytes.position(), bytes.limit());
    } catch (IOException e) {
      return 0; // Netty fails in the same way, and closes the channel
    }
  }

  static IoHandlerFactory handler() {
    return EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
  }

  static Class<? extends ServerSocketChannel> listening() {
    return EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }

  static Class<? extends SocketChannel> connecting() {
    return EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
  }
}
