package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.network.LinkSet;

/**
 * Patterns of partitions; {@code pivot} is the node at their centre. The last three are the
 * scenarios of partial connectivity in the OmniPaxos paper (Ng, Haridi, Carbone 2023).
 */
public enum PartitionPattern {
  /** Two halves that cannot reach each other; the pivot is in the smaller one. */
  HALVES {
    @Override
    boolean cut(int a, int b, int nodes) {
      return a < nodes / 2 != b < nodes / 2;
    }
  },
  /** The pivot is isolated. */
  ISOLATED {
    @Override
    boolean cut(int a, int b, int nodes) {
      return a == 0 || b == 0;
    }
  },
  /** The pivot and one other node cannot reach each other; all other nodes reach both. */
  BRIDGE {
    @Override
    boolean cut(int a, int b, int nodes) {
      return a + b == 1;
    }
  },
  /** All nodes reach only one hub. The pivot, which leads, is not the hub and has no quorum. */
  QUORUM_LOSS {
    @Override
    boolean cut(int a, int b, int nodes) {
      return a != 1 && b != 1;
    }
  },
  /**
   * The pivot, which leads, is isolated. The others reach only one hub, so only the hub can lead.
   */
  CONSTRAINED_ELECTION {
    @Override
    boolean cut(int a, int b, int nodes) {
      return a == 0 || b == 0 || a != 1 && b != 1;
    }
  },
  /** A chain with the pivot, which leads, at one end: each node reaches only its neighbours. */
  CHAINED {
    @Override
    boolean cut(int a, int b, int nodes) {
      return Math.abs(a - b) > 1;
    }
  };

  /** The hub in the patterns that have one: the node after the pivot. */
  public static int hub(int pivot, int nodes) {
    return (pivot + 1) % nodes;
  }

  /** The links to cut, in both directions, between nodes by index. */
  public LinkSet links(int pivot, int nodes) {
    LinkSet links = new LinkSet();
    for (int a = 0; a < nodes; a++) {
      for (int b = a + 1; b < nodes; b++) {
        if (cut(rank(a, pivot, nodes), rank(b, pivot, nodes), nodes)) {
          links.addBoth(a, b);
        }
      }
    }
    return links;
  }

  private static int rank(int node, int pivot, int nodes) {
    return (node - pivot + nodes) % nodes;
  }

  /**
   * Whether two nodes cannot reach each other. Indices count from the pivot, which is 0; symmetric.
   */
  abstract boolean cut(int a, int b, int nodes);
}
