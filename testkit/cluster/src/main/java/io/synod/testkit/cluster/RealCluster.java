package io.synod.testkit.cluster;

import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The ids, addresses, directories and keys of the nodes n1, n2, …, whose indexes are 0, 1, …. The
 * first ones found the cluster; the others start empty, and a change of members can add them.
 * Subclasses run the nodes.
 */
public abstract class RealCluster implements AutoCloseable {
  /** Has the files of all nodes. */
  public final Path directory;
  private final List<NodeAddresses> addresses;
  private final int founders;

  protected RealCluster(Path directory, List<NodeAddresses> addresses, int founders) {
    this.directory = directory;
    this.addresses = new CopyOnWriteArrayList<>(addresses);
    this.founders = founders;
  }

  public static String id(int index) {
    return "n" + (index + 1);
  }

  public static int index(String id) {
    return Integer.parseInt(id.substring(1)) - 1;
  }

  /** These members as {@code synod.members} and the command line name them. */
  public static String text(Collection<Seat> seats) {
    return seats.stream().map(Seat::toString).collect(Collectors.joining(","));
  }

  /** How many nodes there are, running or not. */
  public int size() {
    return addresses.size();
  }

  /** Adds a node that is no founder, and returns its index. */
  protected int add(NodeAddresses node) {
    addresses.add(node);
    return size() - 1;
  }

  public NodeAddresses addresses(int index) {
    return addresses.get(index);
  }

  /** The addresses of all nodes, for the Java client. */
  public List<PeerAddress> addresses() {
    return addresses.stream().map(NodeAddresses::listen).toList();
  }

  /** The addresses of all servers, for Redis clients. */
  public List<PeerAddress> redisAddresses() {
    return addresses.stream().map(NodeAddresses::redis).toList();
  }

  public Path data(int index) {
    return directory.resolve(id(index));
  }

  /** A node as a change of members names it. */
  public Seat seat(int index) {
    return Seat.of(NodeId.of(id(index)), addresses(index).member());
  }

  /** The first members. A subclass may add passive acceptors to the list. */
  protected List<Seat> founders() {
    return new ArrayList<>(IntStream.range(0, founders).mapToObj(this::seat).toList());
  }

  /** The keys of a node: the shared ones, and its own, which win. They are the same each time. */
  public Map<String, String> keys(int index, Map<String, String> shared) {
    Map<String, String> keys = new LinkedHashMap<>(shared);
    keys.put("synod.node", id(index));
    keys.put("synod.listen", addresses(index).listen().toString());
    keys.put("synod.members", text(founders()));
    keys.put("synod.data", data(index).toString());
    return keys;
  }

  /** The same with the ports of a server. */
  public Map<String, String> serverKeys(int index, Map<String, String> shared) {
    Map<String, String> keys = keys(index, shared);
    keys.put("synod.resp.listen", addresses(index).redis().toString());
    keys.put("synod.admin.listen", addresses(index).admin().toString());
    return keys;
  }

  /** Ends all nodes that run. */
  @Override
  public abstract void close();
}
