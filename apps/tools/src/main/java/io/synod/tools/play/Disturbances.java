package io.synod.tools.play;

import io.synod.api.model.NodeId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The nodes that cannot reach others, and those whose disk is slow. Thread-safe. */
final class Disturbances {
  /** How long each write takes on a slow disk. */
  static final int SLOW_MILLIS = 1_000;

  private final Set<NodeId> cutOff = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> slowDisks = ConcurrentHashMap.newKeySet();

  void cutOff(NodeId node, boolean cut) {
    set(cutOff, node, cut);
  }

  void slowDisk(NodeId node, boolean slow) {
    set(slowDisks, node, slow);
  }

  private static void set(Set<NodeId> nodes, NodeId node, boolean member) {
    if (member) {
      nodes.add(node);
    } else {
      nodes.remove(node);
    }
  }

  boolean isCutOff(NodeId node) {
    return cutOff.contains(node);
  }

  boolean isDiskSlow(NodeId node) {
    return slowDisks.contains(node);
  }
}
