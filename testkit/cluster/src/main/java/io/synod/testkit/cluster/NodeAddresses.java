package io.synod.testkit.cluster;

import io.synod.api.transport.PeerAddress;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The addresses of one node. Only a server uses the last two.
 *
 * @param listen where it listens for nodes and for the Java client
 * @param member where the other nodes connect to it, which may be a proxy
 */
public record NodeAddresses(
    PeerAddress listen, PeerAddress member, PeerAddress redis, PeerAddress admin) {

  /** At these ports of one host. */
  public static NodeAddresses at(String host, int listen, int redis, int admin) {
    PeerAddress own = new PeerAddress(host, listen);
    return new NodeAddresses(own, own, new PeerAddress(host, redis), new PeerAddress(host, admin));
  }

  /** For this many nodes, at free ports of the loopback interface. */
  public static List<NodeAddresses> free(int nodes) {
    List<Integer> ports = FreePorts.find(3 * nodes);
    return IntStream.range(0, nodes).mapToObj(i ->
        at(FreePorts.HOST, ports.get(3 * i), ports.get(3 * i + 1), ports.get(3 * i + 2))).toList();
  }

  /** The same for a node that the others reach at another port of its host. */
  public NodeAddresses behind(int proxy) {
    return new NodeAddresses(listen, new PeerAddress(listen.host(), proxy), redis, admin);
  }
}
