package io.synod.tools.network;

import io.synod.commands.site.SiteLayout;
import io.synod.testkit.cluster.TcpProxy;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Reads the first message of a connection to a node. It names the node that has opened the
 * connection, so each direction between two nodes can be interrupted alone.
 */
record NodeHandshake(int node, Links links, SiteLayout sites) implements TcpProxy.Handshake {
  /** Before the names in the first message: magic, versions, kind, incarnation, frame limit. */
  static final int FIXED = 19;
  private static final int MAX_HELLO = 4096;

  @Override
  public TcpProxy.Gate read(InputStream caller, OutputStream server)
      throws IOException, InterruptedException {
    int length = new DataInputStream(caller).readInt();
    if (length < FIXED || length > MAX_HELLO) {
      throw new IOException("no node sends a first message of " + length + " bytes");
    }
    byte[] hello = caller.readNBytes(length);
    int from = sender(ByteBuffer.wrap(hello));
    links.pass(from, node, length, false);
    server.write(ByteBuffer.allocate(Integer.BYTES + length).putInt(length).put(hello).array());
    return new TcpProxy.Gate() {
      @Override
      public void pass(boolean answer, int bytes, boolean wereWaiting) throws InterruptedException {
        links.pass(answer ? node : from, answer ? from : node, bytes, wereWaiting);
      }

      @Override
      public Duration delay() {
        return sites.roundTrip(from, node).dividedBy(2);
      }
    };
  }

  /** Reads "n2" as 1. */
  private static int sender(ByteBuffer hello) {
    hello.position(FIXED);
    hello.position(FIXED + Short.BYTES + hello.getShort());
    byte[] id = new byte[hello.getShort()];
    hello.get(id);
    return Integer.parseInt(new String(id, 1, id.length - 1, StandardCharsets.UTF_8)) - 1;
  }
}
