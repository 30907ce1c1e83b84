package io.synod.tools.network;

import io.synod.api.transport.PeerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Passes the connections of the nodes on to a witness or a master, with faults. Any thread. */
public final class Relay implements AutoCloseable {
  private static final int BUFFER = 1 << 14;
  private static final long SLOW_NANOS = 150_000_000;

  private final PeerAddress target;
  private final PeerAddress address;
  private final ServerSocket server;
  private final Set<Socket> callers = ConcurrentHashMap.newKeySet();
  private State state = State.WORKS;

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

  /** Listens at a free port of {@code host}. */
  public Relay(String host, PeerAddress target) throws IOException {
    this.target = target;
    this.server = new ServerSocket(0, 0, InetAddress.getByName(host));
    this.address = new PeerAddress(host, server.getLocalPort());
    NodeProxy.start(() -> {
      while (!server.isClosed()) {
        Socket caller = server.accept();
        NodeProxy.start(() -> serve(caller));
      }
    });
  }

  public PeerAddress address() {
    return address;
  }

  public synchronized void set(State next) throws IOException {
    state = next;
    notifyAll();
    if (next == State.DOWN) {
      for (Socket caller : callers) {
        caller.close();
      }
    }
  }

  private void serve(Socket caller) throws IOException, InterruptedException {
    callers.add(caller);
    try (caller; Socket own = new Socket(target.host(), target.port())) {
      caller.setTcpNoDelay(true);
      own.setTcpNoDelay(true);
      NodeProxy.start(() -> copy(own, caller, true));
      copy(caller, own, false);
    } finally {
      callers.remove(caller);
    }
  }

  private void copy(Socket from, Socket to, boolean answers)
      throws IOException, InterruptedException {
    try (from; to) {
      InputStream in = from.getInputStream();
      byte[] buffer = new byte[BUFFER];
      // Only the first part of a long message is delayed, or the rate would be limited, too.
      boolean first = true;
      for (int n = in.read(buffer); n >= 0 && passes(answers, first); n = in.read(buffer)) {
        to.getOutputStream().write(buffer, 0, n);
        first = in.available() == 0;
      }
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

  @Override
  public void close() {
    try (server) {
      set(State.DOWN);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
