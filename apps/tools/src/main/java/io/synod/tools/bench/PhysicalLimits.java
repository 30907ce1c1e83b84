package io.synod.tools.bench;

import io.synod.tools.report.Numbers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures what any durable replication needs on this machine: forcing one record to the disk, and
 * one round trip to another process over TCP. Also measures the simplest replication that does
 * both. Results are medians in microseconds over all measurements, because the speed of a disk
 * changes during a run.
 */
public final class PhysicalLimits {
  private static final int FORCES = 400;
  private static final int ROUND_TRIPS = 5_000;
  private static final int REPLICATIONS = 2_000;
  private static final int WARM_UP = 10;
  private static final int BLOCK = 1 << 20;
  private static final int BLOCKS = 8;
  private static final int RECORD = 256;
  private static final double NANOS_PER_MICRO = 1_000;

  private final List<Long> forces = new ArrayList<>();
  private final List<Long> roundTrips = new ArrayList<>();
  private final List<Long> replications = new ArrayList<>();
  private final int fewer;

  /** A trial takes a twentieth of the samples. */
  public PhysicalLimits(boolean trial) {
    fewer = trial ? 20 : 1;
  }

  /** Measures everything once more, with files in this directory; blocks. */
  public void measure(Path directory, int payload) throws IOException, InterruptedException {
    measureForces(directory);
    measureRoundTrips(payload);
    measureReplication(directory, payload);
  }

  /** Measures only that once more; blocks. */
  public void measureReplication(Path directory, int payload) throws IOException {
    try (PlainReplication plain = new PlainReplication(directory, payload)) {
      for (int i = 0; i < REPLICATIONS / fewer; i++) {
        long from = System.nanoTime();
        plain.replicate();
        note(replications, i, System.nanoTime() - from);
      }
    }
  }

  /**
   * The time to replicate one command to the disks of a majority of three replicas that do nothing
   * else.
   */
  public double replicationMicros() {
    return micros(replications);
  }

  /** The time to force one record. */
  public double forceMicros() {
    return micros(forces);
  }

  /** The time to send a message of the given size and receive the answer. */
  public double roundTripMicros() {
    return micros(roundTrips);
  }

  public double sum() {
    return forceMicros() + roundTripMicros();
  }

  /** Forces small records one after the other, in a file whose blocks are already allocated. */
  private void measureForces(Path directory) throws IOException {
    Path file = directory.resolve("force.probe");
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW,
        StandardOpenOption.WRITE)) {
      for (int i = 0; i < BLOCKS; i++) {
        channel.write(ByteBuffer.allocate(BLOCK), (long) i * BLOCK);
      }
      channel.force(true);
      for (int i = 0; i < FORCES / fewer; i++) {
        long from = System.nanoTime();
        channel.write(ByteBuffer.allocate(RECORD), (long) i * RECORD);
        channel.force(false);
        note(forces, i, System.nanoTime() - from);
      }
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private void measureRoundTrips(int payload) throws IOException, InterruptedException {
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      Thread echo = new Thread(() -> echo(server, payload), "bench-echo");
      echo.setDaemon(true);
      echo.start();
      try (SocketChannel client = SocketChannel.open(server.getLocalAddress())) {
        client.setOption(StandardSocketOptions.TCP_NODELAY, true);
        ByteBuffer buffer = ByteBuffer.allocateDirect(payload);
        for (int i = 0; i < ROUND_TRIPS / fewer; i++) {
          long from = System.nanoTime();
          send(client, buffer);
          receive(client, buffer);
          note(roundTrips, i, System.nanoTime() - from);
        }
      } finally {
        echo.join();
      }
    }
  }

  private static void echo(ServerSocketChannel server, int payload) {
    ByteBuffer buffer = ByteBuffer.allocateDirect(payload);
    try (SocketChannel peer = server.accept()) {
      peer.setOption(StandardSocketOptions.TCP_NODELAY, true);
      while (receive(peer, buffer)) {
        send(peer, buffer);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the echo of the round trip probe failed", e);
    }
  }

  private static void send(SocketChannel channel, ByteBuffer buffer) throws IOException {
    buffer.clear();
    while (buffer.hasRemaining()) {
      channel.write(buffer);
    }
  }

  private static boolean receive(SocketChannel channel, ByteBuffer buffer) throws IOException {
    buffer.clear();
    while (buffer.hasRemaining()) {
      if (channel.read(buffer) < 0) {
        return false;
      }
    }
    return true;
  }

  private static void note(List<Long> samples, int number, long nanos) {
    if (number >= WARM_UP) {
      samples.add(nanos);
    }
  }

  private static double micros(List<Long> nanos) {
    return Numbers.tenths(Numbers.median(nanos) / NANOS_PER_MICRO);
  }
}
