package io.synod.tools.bench;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The simplest replication of a command to the disks of a majority of three replicas: without
 * elections, numbers or further threads. It sends the command over blocking sockets, and each
 * replica forces it to the same disk. One command at a time; for one thread; blocks.
 */
final class PlainReplication implements AutoCloseable {
  private static final int OTHERS = 2;
  private static final int BLOCK = 1 << 20;
  private static final int BLOCKS = 8;

  private final List<Socket> sockets = new ArrayList<>();
  private final List<DataOutputStream> out = new ArrayList<>();
  private final List<DataInputStream> in = new ArrayList<>();
  private final Log log;
  private final byte[] command;
  private int unread;

  PlainReplication(Path directory, int payload) throws IOException {
    this.command = new byte[payload];
    this.log = new Log(directory.resolve("plain0"));
    for (int i = 1; i <= OTHERS; i++) {
      try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        Socket socket = new Socket(server.getInetAddress(), server.getLocalPort());
        Socket accepted = server.accept();
        Path file = directory.resolve("plain" + i);
        Thread follower = new Thread(() -> follow(accepted, file, payload), "bench-plain-" + i);
        follower.setDaemon(true);
        follower.start();
        socket.setTcpNoDelay(true);
        sockets.add(socket);
        out.add(new DataOutputStream(socket.getOutputStream()));
        in.add(new DataInputStream(socket.getInputStream()));
      }
    }
  }

  private static void follow(Socket leader, Path file, int payload) {
    byte[] command = new byte[payload];
    try (leader; Log log = new Log(file)) {
      leader.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(leader.getInputStream());
      while (true) {
        in.readFully(command);
        log.append(command);
        leader.getOutputStream().write(1);
      }
    } catch (EOFException | SocketException e) {
      // The measurement has ended.
    } catch (IOException e) {
      throw new UncheckedIOException("the plain replication failed", e);
    }
  }

  /** Returns when this replica and the first of the others have the command on disk. */
  void replicate() throws IOException {
    for (DataOutputStream each : out) {
      each.write(command);
    }
    log.append(command);
    in.get(0).readByte();
    unread++;
    int there = Math.min(unread, in.get(1).available());
    in.get(1).skipNBytes(there);
    unread -= there;
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    log.close();
  }

  /**
   * A file whose blocks are already allocated, and which is written again and again from the start.
   */
  private static final class Log implements AutoCloseable {
    private final FileChannel channel;
    private long at;

    Log(Path file) throws IOException {
      channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
          StandardOpenOption.DELETE_ON_CLOSE);
      for (int i = 0; i < BLOCKS; i++) {
        channel.write(ByteBuffer.allocate(BLOCK), (long) i * BLOCK);
      }
      channel.force(true);
    }

    void append(byte[] record) throws IOException {
      at = at + record.length > (long) BLOCKS * BLOCK ? 0 : at;
      channel.write(ByteBuffer.wrap(record), at);
      channel.force(false);
      at += record.length;
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
