package io.synod.transport.framed;

import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.DecoderException;
import io.synod.transport.netty.Network;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/**
 * A connection of a plugin as a stream of bytes for Netty. Frames may arrive on any thread, also
 * before {@link #register}; they are read on the event loop.
 */
final class FramedChannel extends AbstractChannel implements FrameConnection.Receiver {
  private static final ChannelMetadata METADATA = new ChannelMetadata(false);
  private static final SocketAddress UNKNOWN = InetSocketAddress.createUnresolved("unknown", 0);
  private static final byte[] END = {};
  /** A place in the queue needs memory, too. */
  private static final int BYTES_OF_A_PLACE = 16;
  private static final int BUFFERS_OF_A_FRAME = 1024;

  private final ChannelConfig config = new DefaultChannelConfig(this);
  private final Frames frames = new Frames();
  private final Queue<byte[]> arrived = new ConcurrentLinkedQueue<>();
  private final AtomicLong arrivedBytes = new AtomicLong();
  /** Whether a read is scheduled. Also true until the channel is registered. */
  private final AtomicBoolean isReadScheduled = new AtomicBoolean(true);
  private volatile boolean open = true;
  private SocketAddress remote = UNKNOWN;
  private FrameSender sender;
  /** What is reported if the connection ends before its first frame. */
  private volatile Optional<Throwable> reasonForSilence;
  private boolean hasRead;

  FramedChannel(Optional<Throwable> reasonForSilence) {
    super(null);
    this.reasonForSilence = reasonForSilence;
  }

  /**
   * Takes over the connection, and closes it if that fails.
   *
   * @param hasKeys whether the plugin was given keys, without which its session proves nothing
   */
  void attach(FrameConnection connection, boolean hasKeys, Executor pool) {
    sender = new FrameSender(connection, pool, this::onSendFailed);
    try {
      remote = connection.remoteAddress().orElse(UNKNOWN);
      attr(Network.SESSION).set(hasKeys ? connection.tlsSession().orElse(null) : null);
    } catch (RuntimeException e) {
      doClose();
      throw e;
    }
  }

  /** Runs {@code first} on that loop, and then the handlers. Closes if the loop has ended. */
  void register(EventLoop loop, Consumer<Channel> handlers, Runnable first) {
    try {
      loop.execute(() -> {
        pipeline().addLast(Network.initializer(handlers));
        loop.register(new DefaultChannelPromise(this, loop).addListener(done -> first.run()));
        readArrived();
      });
    } catch (RejectedExecutionException e) {
      doClose();
    }
  }

  @Override
  public void onFrame(byte[] frame) {
    if (open) {
      // Only a sender that ignores its window can exceed this.
      boolean floods = arrivedBytes.addAndGet(frame.length + BYTES_OF_A_PLACE) > 3L * Frames.WINDOW;
      arrive(floods ? END : frame);
    }
  }

  @Override
  public void onClosed() {
    arrive(END);
  }

  @Override
  public void onFailed(Throwable cause) {
    if (PluginNetwork.telling(cause) instanceof SSLException tls) {
      reasonForSilence = Optional.of(tls);
    }
    onClosed();
  }

  private void arrive(byte[] frame) {
    arrived.add(frame);
    if (isReadScheduled.compareAndSet(false, true)) {
      onLoop(this::readArrived);
    }
  }

  /** What has arrived is still read after a broken connection, because it may say why. */
  private void onSendFailed(Throwable failure) {
    if (failure instanceof IOException) {
      onFailed(failure);
    } else {
      onLoop(() -> fail(failure));
    }
  }

  private void onLoop(Runnable task) {
    try {
      eventLoop().execute(task);
    } catch (RejectedExecutionException e) {
      arrived.clear(); // the transport is closed, and so is this channel
    }
  }

  /** Later frames get a task of their own, so that other channels have their turn. */
  private void readArrived() {
    isReadScheduled.set(false);
    for (int left = arrived.size(); left > 0 && open; left--) {
      read(Objects.requireNonNullElse(arrived.poll(), END));
    }
    if (open) {
      pipeline().fireChannelReadComplete();
      unsafe().flush(); // the other end may have given credit
    }
    if (open && frames.owesCredit()) {
      sender.send(frames.next(0, nothing -> { }));
    }
  }

  private void read(byte[] frame) {
    if (frame == END) {
      // The handlers take a bare IOException for an ordinary end.
      reasonForSilence.filter(any -> !hasRead).map(DecoderException::new).ifPresent(this::fail);
      unsafe().close(voidPromise());
      return;
    }
    hasRead = true;
    arrivedBytes.addAndGet(-frame.length - BYTES_OF_A_PLACE);
    try {
      ByteBuffer content = frames.read(frame);
      if (content.hasRemaining()) {
        pipeline().fireChannelRead(Unpooled.wrappedBuffer(content));
      }
    } catch (IllegalArgumentException e) {
      fail(e);
    }
  }

  private void fail(Throwable failure) {
    if (open) {
      pipeline().fireExceptionCaught(failure);
      unsafe().close(voidPromise());
    }
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer unsent) {
    while (open && !unsent.isEmpty() && frames.room() > 0) {
      ByteBuffer[] parts = unsent.nioBuffers(BUFFERS_OF_A_FRAME, frames.room());
      int length = (int) Math.min(frames.room(), unsent.nioBufferSize());
      if (length > 0) {
        sender.send(frames.next(length, content -> fill(content, parts)));
      }
      unsent.removeBytes(length);
    }
  }

  /** Moves the positions of the parts as a socket would, because Netty keeps them. */
  private static void fill(ByteBuffer content, ByteBuffer[] parts) {
    for (int i = 0; content.hasRemaining(); i++) {
      int count = Math.min(content.remaining(), parts[i].remaining());
      content.put(parts[i].slice(parts[i].position(), count));
      parts[i].position(parts[i].position() + count);
    }
  }

  @Override
  protected void doClose() {
    if (open) {
      open = false;
      sender.close();
    }
  }

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected void doBeginRead() {} // it reads whatever arrives

  @Override
  protected void doBind(SocketAddress local) {
    throw new UnsupportedOperationException("the plugin listens");
  }

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new AbstractUnsafe() {
      @Override
      public void connect(SocketAddress to, SocketAddress from, ChannelPromise promise) {
        promise.setFailure(new UnsupportedOperationException("the plugin connects"));
      }
    };
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return true;
  }

  @Override
  protected SocketAddress localAddress0() {
    return UNKNOWN;
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return remote;
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public boolean isActive() {
    return open;
  }
}
