package io.synod.testkit.cluster;

import io.synod.api.transport.PeerAddress;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Passes TCP connections on to a server, with the faults of a network. Any thread may use it. */
public final class TcpProxy implements AutoCloseable {
  private static final int BUFFER = 1 << 14;
  /** Small, so that throttled bytes arrive steadily. */
  private static final int THROTTLED_BYTES = 1 << 13;
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(150);
  private static final Handshake UNREAD = (caller, server) -> (answer, bytes, wereWaiting) -> {};

  private final PeerAddress target;
  private final PeerAddress address;
  private final Handshake handshake;
  private final ServerSocket server;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final AtomicLong carried = new AtomicLong();
  private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
    Thread thread = new Thread(task, "tcp-proxy");
    thread.setDaemon(true);
    return thread;
  });
  private volatile State state = State.WORKS;
  private volatile Duration latency = Duration.ZERO;
  private volatile long bytesPerSecond;

  /** What happens to requests and answers. */
  public enum State {
    WORKS,
    /** Connections are closed at once. */
    DOWN,
    /** Everything is held back, so that requests take effect late. */
    HANGS,
    /** Everything is delayed, in both directions. */
    SLOW,
    /** Requests take effect, but their connections end without an answer. */
    MUTE
  }

  /** Finds out who has opened a connection, for faults that depend on the caller. */
  public interface Handshake {
    /** Must pass on what it reads. An exception ends the connection. */
    Gate read(InputStream caller, OutputStream server) throws IOException, InterruptedException;
  }

  /** Holds back the bytes of one connection. */
  public interface Gate {
    /**
     * Blocks until these bytes may go on.
     *
     * @param bytes 0 for the end of the connection
     * @param wereWaiting whether they had arrived before the previous ones went on
     */
    void pass(boolean answer, int bytes, boolean wereWaiting) throws InterruptedException;

    /** As {@link TcpProxy#delay}, for this connection. */
    default Duration delay() {
      return Duration.ZERO;
    }
  }

  /** Listens at a free port of the loopback interface, for the server at this port of it. */
  public TcpProxy(int target) {
    this(FreePorts.HOST, new PeerAddress(FreePorts.HOST, target));
  }

  /** Listens at a free port of {@code host}. */
  public TcpProxy(String host, PeerAddress target) {
    this(new PeerAddress(host, 0), target, UNREAD);
  }

  /** Listens at this address; the port 0 stands for a free one. */
  public TcpProxy(PeerAddress listen, PeerAddress target, Handshake handshake) {
    this.target = target;
    this.handshake = handshake;
    try {
      this.server = new ServerSocket(listen.port(), 0, InetAddress.getByName(listen.host()));
    } catch (IOException e) {
      throw new UncheckedIOException("a proxy cannot listen on " + listen, e);
    }
    this.address = new PeerAddress(listen.host(), server.getLocalPort());
    start(this::accept);
  }

  /** The address for callers. */
  public PeerAddress address() {
    return address;
  }

  public int port() {
    return address.port();
  }

  /** Begins or ends a fault. */
  public synchronized void set(State next) {
    state = next;
    notifyAll();
    if (next == State.DOWN) {
      open.forEach(TcpProxy::release);
    }
  }

  /** Adds this time to each direction of new connections, without limiting their rate. */
  public void delay(Duration oneWay) {
    latency = oneWay;
  }

  /** Limits each direction of each connection to these bytes a second; 0 for no limit. */
  public void throttle(long rate) {
    bytesPerSecond = rate;
  }

  /** The bytes of all connections since the last call. */
  public long takeCarried() {
    return carried.getAndSet(0);
  }

  /** A task ends with an exception when a side closes its connection, which the other one sees. */
  private Future<?> start(Callable<?> task) {
    return threads.submit(task);
  }

  private Void accept() throws IOException {
    while (true) {
      Socket caller = server.accept();
      start(() -> serve(caller));
    }
  }

  private Void serve(Socket caller) throws IOException, InterruptedException {
    Socket own = new Socket();
    List<Socket> both = List.of(caller, own);
    open.addAll(both);
    try (caller; own) {
      if (state == State.DOWN) {
        return null;
      }
      own.connect(new InetSocketAddress(target.host(), target.port()));
      caller.setTcpNoDelay(true);
      own.setTcpNoDelay(true);
      Gate gate = handshake.read(caller.getInputStream(), own.getOutputStream());
      start(() -> copy(own, caller, gate, true));
      return copy(caller, own, gate, false);
    } finally {
      both.forEach(open::remove);
    }
  }

  private Void copy(Socket from, Socket to, Gate gate, boolean answers)
      throws IOException, InterruptedException {
    Duration delay = latency.plus(gate.delay());
    try (from; to; InputStream in = delay.isZero() ? from.getInputStream()
        : new DelayedInput(from.getInputStream(), delay, threads)) {
      byte[] buffer = new byte[delay.isZero() ? BUFFER : DelayedInput.BUFFER];
      boolean wereWaiting = false;
      // SLOW delays only the first part of a long message, or it would limit the rate, too.
      boolean first = true;
      for (int n = in.read(buffer); n >= 0 && passes(answers, first); n = in.read(buffer)) {
        boolean moreWait = in.available() > 0;
        gate.pass(answers, n, wereWaiting);
        wereWaiting = moreWait;
        write(to.getOutputStream(), buffer, n);
        first = state != State.SLOW || in.available() == 0;
      }
      gate.pass(answers, 0, false);
      return null;
    }
  }

  /** Blocks as long as the state demands; false if the connection must end. */
  private synchronized boolean passes(boolean answer, boolean first) throws InterruptedException {
    long until = System.nanoTime() + (first ? SLOW_NANOS : 0);
    while (state == State.HANGS || state == State.SLOW && until - System.nanoTime() > 0) {
      wait(state == State.HANGS ? 0 : Math.max(1, (until - System.nanoTime()) / 1_000_000));
    }
    return state != State.DOWN && !(answer && state == State.MUTE);
  }

  private void write(OutputStream out, byte[] bytes, int length)
      throws IOException, InterruptedException {
    for (int at = 0; at < length;) {
      long rate = bytesPerSecond;
      int part = length - at;
      if (rate > 0) {
        part = Math.min(part, THROTTLED_BYTES);
        Wait.pause(Duration.ofSeconds(part).dividedBy(rate));
      }
      carried.addAndGet(part);
      out.write(bytes, at, part);
      at += part;
    }
  }

  private static void release(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Also closes all connections. */
  @Override
  public void close() {
    release(server);
    set(State.DOWN);
    threads.shutdownNow();
  }
}
