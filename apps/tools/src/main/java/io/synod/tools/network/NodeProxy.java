package io.synod.tools.network;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Passes connections on to a node. The first message of a connection names the node that has
 * opened it, so each direction between two nodes can be interrupted alone.
 */
final class NodeProxy implements AutoCloseable {
  /** Before the names in the first message: magic, versions, kind, incarnation, frame limit. */
  static final int FIXED = 19;
  private static final int MAX_HELLO = 4096;
  private static final int BUFFER = 1 << 14;

  private final int node;
  private final int port;
  private final ServerSocket server;
  private final Links links;

  /** What a thread of a proxy does. */
  interface Task {
    void run() throws IOException, InterruptedException;
  }

  NodeProxy(int node, int listen, int port, Links links) {
    this.node = node;
    this.port = port;
    this.links = links;
    try {
      this.server = new ServerSocket(listen, 0, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    start(() -> {
      while (!server.isClosed()) {
        Socket caller = server.accept();
        start(() -> serve(caller));
      }
    });
  }

  static void start(Task task) {
    Thread thread = new Thread(() -> {
      try {
        task.run();
      } catch (IOException e) {
        // One side has closed the connection; the other side learns it, too.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }, "torture-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  private void serve(Socket caller) throws IOException, InterruptedException {
    try (caller; Socket own = new Socket(InetAddress.getLoopbackAddress(), port)) {
      caller.setTcpNoDelay(true);
      own.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(caller.getInputStream());
      int length = in.readInt();
      if (length < FIXED || length > MAX_HELLO) {
        return;
      }
      byte[] hello = in.readNBytes(length);
      int from = sender(ByteBuffer.wrap(hello));
      links.pass(from, node, length, false);
      own.getOutputStream().write(ByteBuffer.allocate(Integer.BYTES + length)
          .putInt(length).put(hello).array());
      start(() -> copy(own, caller, node, from));
      copy(caller, own, from, node);
    }
  }

  /** Reads "n2" as 1. */
  private static int sender(ByteBuffer hello) {
    hello.position(FIXED);
    hello.position(FIXED + Short.BYTES + hello.getShort());
    byte[] id = new byte[hello.getShort()];
    hello.get(id);
    return Integer.parseInt(new String(id, 1, id.length - 1, StandardCharsets.UTF_8)) - 1;
  }

  private void copy(Socket source, Socket target, int from, int to)
      throws IOException, InterruptedException {
    try (source; target) {
      InputStream in = source.getInputStream();
      OutputStream out = target.getOutputStream();
      byte[] buffer = new byte[BUFFER];
      boolean wereWaiting = false;
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        boolean moreWait = in.available() > 0;
        links.pass(from, to, read, wereWaiting);
        wereWaiting = moreWait;
        out.write(buffer, 0, read);
      }
      links.pass(from, to, 0, false);
    }
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
