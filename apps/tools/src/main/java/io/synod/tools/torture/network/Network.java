package io.synod.tools.torture.network;

import java.util.List;

/** The network between the nodes, with faults. Clients reach every node at any time. */
public interface Network extends AutoCloseable {
  /**
   * The addresses of a node.
   *
   * @param listen where the node listens for nodes and for the Java client
   * @param member where the other nodes connect to it
   * @param redis its port for Redis clients
   * @param admin its admin port
   */
  record Place(String listen, String member, String redis, String admin) {}

  Place place(int node);

  /** The host at which the nodes reach this process. */
  String host();

  /** The program and arguments that start a command in the network of a node. */
  List<String> inside(int node);

  /** From now on, nothing that one node sends reaches the other. */
  void cut(int from, int to);

  /** Ends {@link #cut} for these two nodes and this direction. */
  void join(int from, int to);

  /** Delays what a node sends to other nodes, and may lose some of it. */
  void slow(int node);

  /** Limits the bytes that a node sends to all other nodes together. Not during {@link #slow}. */
  void limit(int node, int bytesPerSecond);

  /** Ends {@link #slow} or {@link #limit}. */
  void fast(int node);

  @Override
  void close();
}
