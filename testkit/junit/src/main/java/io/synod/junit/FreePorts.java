package io.synod.junit;

import io.synod.api.transport.PeerAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds free ports on loopback, below the range that systems use for outgoing connections. So they
 * stay free while their node is stopped.
 */
final class FreePorts {
  private static final int LOWEST = 12_000;
  private static final int HIGHEST = 32_000;

  private FreePorts() {}

  /** Addresses for the nodes n1, n2 and so on. */
  static Map<String, PeerAddress> addresses(int count) throws IOException {
    Map<String, PeerAddress> addresses = new LinkedHashMap<>();
    while (addresses.size() < count) {
      PeerAddress next =
          new PeerAddress("127.0.0.1", ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST));
      if (!addresses.containsValue(next) && isFree(next.port())) {
        addresses.put("n" + (addresses.size() + 1), next);
      }
    }
    return addresses;
  }

  private static boolean isFree(int port) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (BindException e) {
      return false;
    }
  }
}
