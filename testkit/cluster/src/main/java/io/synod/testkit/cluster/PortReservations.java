package io.synod.testkit.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Reserves a TCP port by keeping the UDP port of the same number bound, and the other way round.
 * All processes see that, and it ends with the process. Thread-safe.
 */
final class PortReservations implements AutoCloseable {
  /** For what the caller needs a port. */
  enum Protocol { TCP, UDP }

  private final Deque<Integer> candidates;
  private final Deque<Closeable> held = new ArrayDeque<>();
  private final int limit;

  /** Tries the candidates in turn, and keeps the newest {@code limit} reservations. */
  PortReservations(List<Integer> candidates, int limit) {
    this.candidates = new ArrayDeque<>(candidates);
    this.limit = limit;
  }

  synchronized List<Integer> take(int count, Protocol protocol) {
    try {
      keepNewest(Math.max(0, limit - count));
      List<Integer> ports = new ArrayList<>();
      while (ports.size() < count) {
        ports.add(next(protocol));
      }
      return ports;
    } catch (IOException e) {
      throw new UncheckedIOException("no free port on the loopback interface", e);
    }
  }

  private int next(Protocol protocol) throws IOException {
    for (int left = candidates.size(); ; left--) {
      int port = candidates.remove();
      candidates.add(port);
      try {
        held.add(reserve(new InetSocketAddress(FreePorts.HOST, port), protocol));
        return port;
      } catch (BindException e) {
        if (left == 1) {
          throw e;
        }
      }
    }
  }

  /** UDP comes first, so that no probe takes a reserved TCP port just when its node starts. */
  private static Closeable reserve(InetSocketAddress address, Protocol protocol)
      throws IOException {
    DatagramSocket udp = new DatagramSocket(address);
    Socket tcp = new Socket();
    try {
      tcp.setReuseAddress(protocol == Protocol.TCP);
      tcp.bind(address);
    } catch (IOException e) {
      udp.close();
      tcp.close();
      throw e;
    }
    if (protocol == Protocol.TCP) {
      tcp.close();
      return udp;
    }
    udp.close();
    return tcp;
  }

  private void keepNewest(int count) throws IOException {
    while (held.size() > count) {
      held.remove().close();
    }
  }

  @Override
  public synchronized void close() throws IOException {
    keepNewest(0);
  }
}
