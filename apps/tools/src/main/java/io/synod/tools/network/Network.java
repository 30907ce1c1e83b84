package io.synod.tools.network;

import io.synod.testkit.cluster.NodeAddresses;
import java.util.List;

/** The network between the nodes, with faults. Clients reach every node at any time. */
public interface Network extends AutoCloseable {
  NodeAddresses addresses(int node);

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
