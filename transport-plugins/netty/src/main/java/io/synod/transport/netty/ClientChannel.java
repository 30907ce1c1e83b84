package io.synod.transport.netty;

import io.netty.channel.Channel;
import io.synod.api.message.ClientMessage;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.MessageCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;

/**
 * One side of a client connection. Any thread may send. One task of the event loop encodes and
 * writes all messages that have been queued.
 *
 * <p>If too many bytes wait for the other side and it does not read, its connection is closed. If
 * it reads, answers are sent without their content as soon as twice as many bytes wait. A single
 * message may be larger.
 */
final class ClientChannel implements ClientLink, Runnable {
  /**
   * The most messages written in one run, so that one busy client does not delay the others of its
   * loop.
   */
  private static final int TURN = 2048;
  private static final long CHUNK = 256 * 1024;
  /** A slow link takes this many bytes several times a second, which shows that it lives. */
  private static final int PIECE = 32 * 1024;
  /**
   * The most bytes that are encoded before the operating system accepts them. The other messages
   * wait unencoded, which needs less memory.
   */
  private static final long MAX_ENCODED = 1024 * 1024;

  private final Channel channel;
  private final Optional<SSLSession> session;
  private final MessageCodec codec;
  private final NettyLimits limits;
  private final int maxFrame;
  private final RateLimitedLog log;
  private final Consumer<ClientMessage> refused;
  private final Queue<ClientMessage> queue = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  /**
   * Bytes of messages that are queued here, or written but not yet accepted by the operating
   * system.
   */
  private final AtomicLong waiting = new AtomicLong();
  /** When the first byte began to wait, or when the operating system last accepted some. */
  private volatile long takenNanos;
  /** Used only by the event loop. */
  private long encoded;
  private boolean flushing;
  private Runnable moved = () -> { };

  /**
   * Creates one side of a connection.
   *
   * @param theirMaxFrame the largest frame that the other side accepts
   * @param refused gets the answer to a request that is too large for a frame, on the event
   *     loop
   */
  ClientChannel(
      Channel channel, MessageCodec codec, NettyLimits limits, int theirMaxFrame,
      RateLimitedLog log, Consumer<ClientMessage> refused) {
    this.channel = channel;
    this.session = Network.sessionOf(channel);
    this.codec = codec;
    this.limits = limits;
    this.maxFrame = Math.min(limits.maxFrame(), theirMaxFrame);
    this.refused = refused;
    this.log = log;
  }

  /**
   * Sets who is told when bytes leave that had to wait, which shows that the other side reads.
   * Event loop only.
   */
  void onMoved(Runnable listener) {
    moved = listener;
  }

  @Override
  public void send(ClientMessage message) {
    add(message);
    scheduleIfQueued();
  }

  /** An event loop that began with the first answer would split them into many small packets. */
  @Override
  public void sendAll(List<ClientMessage> messages) {
    messages.forEach(this::add);
    scheduleIfQueued();
  }

  private void add(ClientMessage message) {
    if (!channel.isActive()) {
      return;
    }
    ClientMessage sent = message;
    long before = waiting.get();
    if (before == 0) {
      takenNanos = System.nanoTime();
    } else if (before + message.size() > limits.clientQueue()) {
      boolean far = before + message.size() > 2L * limits.clientQueue();
      if (isSilent() || far && message.withoutContent("").isEmpty()) {
        cut();
        return;
      }
      sent = far ? message.withoutContent("more than " + NettySettings.CLIENT_QUEUE.key() + " = "
          + limits.clientQueue() + " bytes were waiting for this client").get() : message;
    }
    waiting.addAndGet(sent.size());
    queue.add(sent);
  }

  private boolean isSilent() {
    long silentNanos = TimeUnit.MILLISECONDS.toNanos(limits.silentPings() * limits.pingMillis());
    return System.nanoTime() - takenNanos > silentNanos;
  }

  @Override
  public long waiting() {
    return channel.isActive() ? waiting.get() : 0;
  }

  @Override
  public Optional<SSLSession> tlsSession() {
    return session;
  }

  /** Closes the connection after all earlier messages. */
  @Override
  public void close() {
    execute(() -> {
      while (!queue.isEmpty() && channel.isActive()) {
        writeSome();
      }
      channel.close();
    });
  }

  private void execute(Runnable task) {
    try {
      channel.eventLoop().execute(task);
    } catch (RejectedExecutionException e) {
      // The transport is closed, and so is the connection.
      queue.clear();
    }
  }

  @Override
  public void run() {
    // Cleared first: a message that is queued from now on is either found below or schedules a new
    // task.
    scheduled.set(false);
    if (encoded < MAX_ENCODED) {
      writeSome();
    }
    if (!channel.isActive()) {
      queue.clear();
    } else if (encoded < MAX_ENCODED) {
      scheduleIfQueued(); // Otherwise this happens when the operating system has accepted more.
    }
  }

  private void scheduleIfQueued() {
    if (!queue.isEmpty() && !scheduled.get() && scheduled.compareAndSet(false, true)) {
      execute(this);
    }
  }

  private void writeSome() {
    FrameBatch batch = new FrameBatch();
    long taken = 0;
    for (int i = 0; i < TURN && batch.size() < CHUNK; i++) {
      ClientMessage message = queue.poll();
      if (message == null) {
        break;
      }
      add(batch, message);
      taken += message.size();
    }
    encoded += batch.size();
    waiting.addAndGet(batch.size() - taken);
    batch.writeInPieces(channel, PIECE, this::accepted);
    flushing = true;
    channel.flush();
    flushing = false;
  }

  private void accepted(int bytes) {
    encoded -= bytes;
    takenNanos = System.nanoTime();
    waiting.addAndGet(-bytes);
    if (!flushing && channel.isActive()) {
      moved.run();
    }
    scheduleIfQueued();
  }

  /**
   * If an answer is too large, the client gets one that says so, because it waits for an answer. A
   * request that is too large is answered here.
   */
  private void add(FrameBatch batch, ClientMessage message) {
    ByteBuffer encoded = codec.encodeClient(message);
    if (encoded.remaining() > maxFrame) {
      String why = "a message of " + encoded.remaining() + " bytes is larger than "
          + NettySettings.MAX_FRAME.key() + " = " + maxFrame + (maxFrame < limits.maxFrame()
              ? " of " + channel.remoteAddress() : "");
      log.warn("large", channel.remoteAddress(),
          "did not send the content of an answer to " + channel.remoteAddress() + ": " + why);
      message.withoutContent(why).ifPresent(
          rest -> batch.add(channel.alloc(), codec.encodeClient(rest)));
      message.refusal(why).map(message::withContent).ifPresent(refused);
    } else {
      batch.add(channel.alloc(), encoded);
    }
  }

  private void cut() {
    log.warn("cut", channel.remoteAddress(), "closes the connection of a client from "
        + channel.remoteAddress() + ": it does not read, more than "
        + NettySettings.CLIENT_QUEUE.key()
        + " = " + limits.clientQueue() + " bytes are waiting for it");
    channel.close();
  }
}
