package io.synod.tools.torture.fault;

import io.synod.api.transport.PeerAddress;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Many Redis clients. Each sends some requests together, waits for the answers, and begins again at
 * once, also if the requests were rejected.
 */
final class Flood implements AutoCloseable {
  static final String KEY = "flood";
  private static final int TOGETHER = 20;
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int PAUSE_MILLIS = 100;
  private static final double P99 = 99;
  private static final byte[] REQUESTS =
      ("*3\r\n$3\r\nSET\r\n$5\r\n" + KEY + "\r\n$4\r\nmuch\r\n").repeat(TOGETHER)
          .getBytes(StandardCharsets.US_ASCII);

  private final CountDownLatch end = new CountDownLatch(1);
  private final Recorder nanos = new Recorder(TimeUnit.MINUTES.toNanos(10), 2);
  private final AtomicLong rejected = new AtomicLong();

  /**
   * The answers in some time.
   *
   * @param done requests that took effect
   * @param rejected requests that had no effect because of overload
   * @param p99Millis in this time 99 % of them were answered
   */
  record Answers(long done, long rejected, long p99Millis) {}

  /** Starts this number of clients for each of these Redis ports. */
  Flood(List<PeerAddress> nodes, int clients) {
    for (PeerAddress node : nodes) {
      for (int i = 0; i < clients; i++) {
        Thread thread = new Thread(() -> run(node), "torture-flood");
        thread.setDaemon(true);
        thread.start();
      }
    }
  }

  private void run(PeerAddress node) {
    try {
      do {
        try (Socket socket = new Socket()) {
          socket.setSoTimeout(TIMEOUT_MILLIS);
          socket.connect(new InetSocketAddress(node.host(), node.port()), TIMEOUT_MILLIS);
          request(socket);
        } catch (IOException e) {
          // The node has closed the connection, as it may do under overload.
        }
      } while (!end.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void request(Socket socket) throws IOException {
    InputStream in = new BufferedInputStream(socket.getInputStream());
    boolean open = true;
    while (open && end.getCount() > 0) {
      long begin = System.nanoTime();
      socket.getOutputStream().write(REQUESTS);
      for (int i = 0; i < TOGETHER && open; i++) {
        open = answer(in, begin);
      }
    }
  }

  /** Every answer is one line. Returns false if the node has closed the connection. */
  private boolean answer(InputStream in, long begin) throws IOException {
    int kind = in.read();
    int next = in.read();
    if (kind == '+') {
      nanos.recordValue(System.nanoTime() - begin);
    } else if (kind == '-' && next == 'B') { // BUSY; not TIMEOUT or UNAVAILABLE
      rejected.incrementAndGet();
    }
    while (next != '\n' && next >= 0) {
      next = in.read();
    }
    return next >= 0;
  }

  /** The answers since the last call. */
  Answers next() {
    Histogram done = nanos.getIntervalHistogram();
    return new Answers(done.getTotalCount(), rejected.getAndSet(0),
        TimeUnit.NANOSECONDS.toMillis(done.getValueAtPercentile(P99)));
  }

  /** The clients end when they have their answers. */
  @Override
  public void close() {
    end.countDown();
  }
}
