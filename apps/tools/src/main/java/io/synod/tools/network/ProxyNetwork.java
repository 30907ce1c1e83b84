package io.synod.tools.network;

import io.synod.commands.site.SiteLayout;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.TcpProxy;
import java.util.ArrayList;
import java.util.List;

/**
 * All nodes at the loopback interface, each of them behind a proxy. The proxies hold back the
 * bytes of interrupted connections.
 */
public final class ProxyNetwork implements Network {
  private static final int PORTS = 4;
  private static final long DELAY_MILLIS = 100;

  private final List<Integer> ports;
  private final List<TcpProxy> proxies = new ArrayList<>();
  private final Links links;

  public ProxyNetwork(int nodes) {
    this(nodes, SiteLayout.NONE);
  }

  /** With the round trips between those sites. */
  public ProxyNetwork(int nodes, SiteLayout sites) {
    ports = FreePorts.find(PORTS * nodes);
    links = new Links(nodes);
    for (int i = 0; i < nodes; i++) {
      NodeAddresses own = addresses(i);
      proxies.add(new TcpProxy(own.member(), own.listen(), new NodeHandshake(i, links, sites)));
    }
  }

  private int port(int node, int which) {
    return ports.get(PORTS * node + which);
  }

  @Override
  public NodeAddresses addresses(int node) {
    return NodeAddresses.at(host(), port(node, 0), port(node, 2), port(node, 3))
        .behind(port(node, 1));
  }

  @Override
  public String host() {
    return FreePorts.HOST;
  }

  @Override
  public List<String> inside(int node) {
    return List.of();
  }

  @Override
  public void cut(int from, int to) {
    links.cut(from, to, true);
  }

  @Override
  public void join(int from, int to) {
    links.cut(from, to, false);
  }

  @Override
  public void slow(int node) {
    links.delay(node, DELAY_MILLIS);
  }

  @Override
  public void limit(int node, int bytesPerSecond) {
    links.limit(node, bytesPerSecond);
  }

  @Override
  public void fast(int node) {
    links.delay(node, 0);
    links.limit(node, Links.UNLIMITED);
  }

  @Override
  public void close() {
    proxies.forEach(TcpProxy::close);
  }
}
