package io.synod.tools.network;

import io.synod.testkit.cluster.NodeAddresses;
import java.util.List;

/**
 * A network namespace for each node, with a bridge between them. Needs {@code Sandbox.isInside}.
 * The kernel interrupts connections here, so they behave as on a broken cable: packets disappear,
 * and TCP repeats them.
 */
public final class NamespaceNetwork implements Network {
  private static final String SUBNET = "10.99.0.";
  private static final String HOST = SUBNET + "254";
  private static final String BRIDGE = "synod";
  private static final int FIRST_PORT = 7371;
  private static final int REDIS_PORT = 6371;
  private static final int ADMIN_PORT = 8371;
  private static final String NOWHERE = "02:00:00:00:00:01";

  private final int nodes;

  public NamespaceNetwork(int nodes) {
    this.nodes = nodes;
    startLoopback();
    Programs.run("ip", "link", "add", BRIDGE, "type", "bridge");
    Programs.run("ip", "address", "add", HOST + "/24", "dev", BRIDGE);
    Programs.run("ip", "link", "set", BRIDGE, "up");
    for (int i = 0; i < nodes; i++) {
      connect(i);
    }
  }

  /** It is down in a new namespace. */
  public static void startLoopback() {
    Programs.run("ip", "link", "set", "lo", "up");
  }

  private static void connect(int node) {
    String name = name(node);
    Programs.run("ip", "netns", "add", name);
    Programs.run("ip", "link", "add", name, "type", "veth", "peer", "name", "eth0", "netns", name);
    Programs.run("ip", "link", "set", name, "master", BRIDGE, "up");
    Programs.run("ip", "-n", name, "address", "add", host(node) + "/24", "dev", "eth0");
    Programs.run("ip", "-n", name, "link", "set", "eth0", "up");
    Programs.run("ip", "-n", name, "link", "set", "lo", "up");
  }

  private static String name(int node) {
    return "node" + (node + 1);
  }

  private static String host(int node) {
    return SUBNET + (node + 1);
  }

  @Override
  public NodeAddresses addresses(int node) {
    // Shared memory between nodes needs different ports, whatever the hosts are.
    return NodeAddresses.at(host(node), FIRST_PORT + node, REDIS_PORT, ADMIN_PORT);
  }

  @Override
  public String host() {
    return HOST;
  }

  @Override
  public List<String> inside(int node) {
    return List.of("nsenter", "--net=/run/netns/" + name(node));
  }

  /** Sends the packets to a hardware address that does not exist. */
  @Override
  public void cut(int from, int to) {
    Programs.run("ip", "-n", name(from), "neighbour", "replace", host(to), "lladdr", NOWHERE,
        "nud", "permanent", "dev", "eth0");
  }

  @Override
  public void join(int from, int to) {
    Programs.run("ip", "-n", name(from), "neighbour", "delete", host(to), "dev", "eth0");
  }

  /** Not every kernel can delay packets. All can limit the rate, which delays and loses some. */
  @Override
  public void slow(int node) {
    if (!Programs.succeeds("tc", "-n", name(node), "qdisc", "add", "dev", "eth0", "root", "netem",
        "delay", "100ms", "80ms", "loss", "10%", "reorder", "5%")) {
      Programs.run("tc", "-n", name(node), "qdisc", "add", "dev", "eth0", "root", "tbf",
          "rate", "200kbit", "burst", "4kb", "limit", "20kb");
    }
  }

  /** As a router does, it queues some packets and drops the others. Answers to clients count. */
  @Override
  public void limit(int node, int bytesPerSecond) {
    Programs.run("tc", "-n", name(node), "qdisc", "add", "dev", "eth0", "root", "tbf",
        "rate", bytesPerSecond + "bps", "burst", "8kb", "latency", "100ms"); // bps: bytes
  }

  @Override
  public void fast(int node) {
    Programs.run("tc", "-n", name(node), "qdisc", "delete", "dev", "eth0", "root");
  }

  @Override
  public void close() {
    for (int i = 0; i < nodes; i++) {
      // The kernel deletes a namespace later, and until then its link would keep its name.
      Programs.run("ip", "link", "delete", name(i));
      Programs.run("ip", "netns", "delete", name(i));
    }
    Programs.run("ip", "link", "delete", BRIDGE);
  }
}
