package io.synod.commands.client;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The body of one answer, with a time limit for each piece. The streams of the JDK's client have
 * none, so they wait for ever at a node that is frozen.
 */
final class Download implements Flow.Subscriber<List<ByteBuffer>> {
  /** Each is a piece, or empty for the end, or a failure. */
  private final BlockingQueue<Piece> pieces = new LinkedBlockingQueue<>();
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

  private interface Piece {
    Optional<List<ByteBuffer>> get() throws IOException;
  }

  private Download() {}

  /** Copies the body, and returns its length. Fails if nothing arrives for {@code silence}. */
  static long copy(Flow.Publisher<List<ByteBuffer>> body, OutputStream to, Duration silence)
      throws IOException, InterruptedException {
    Download download = new Download();
    body.subscribe(download);
    try {
      return download.copy(Channels.newChannel(to), silence);
    } finally {
      download.subscription.thenAccept(Flow.Subscription::cancel);
    }
  }

  private long copy(WritableByteChannel to, Duration silence)
      throws IOException, InterruptedException {
    long bytes = 0;
    while (true) {
      subscription.thenAccept(open -> open.request(1));
      Piece piece = pieces.poll(silence.toNanos(), TimeUnit.NANOSECONDS);
      if (piece == null) {
        throw new IOException("the node has sent nothing for " + silence.toSeconds() + " s");
      }
      Optional<List<ByteBuffer>> buffers = piece.get();
      if (buffers.isEmpty()) {
        return bytes;
      }
      for (ByteBuffer buffer : buffers.get()) {
        bytes += to.write(buffer);
      }
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription open) {
    subscription.complete(open);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    pieces.add(() -> Optional.of(buffers));
  }

  @Override
  public void onError(Throwable cause) {
    pieces.add(() -> {
      throw new IOException("the connection broke", cause);
    });
  }

  @Override
  public void onComplete() {
    pieces.add(Optional::empty);
  }
}
