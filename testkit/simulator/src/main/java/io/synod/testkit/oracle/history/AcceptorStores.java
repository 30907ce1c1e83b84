package io.synod.testkit.oracle.history;

import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The stores that have answered as acceptors, identified by id and incarnation. */
public final class AcceptorStores {
  private final Map<NodeId, List<Speaker>> byNode = new TreeMap<>();
  private Speaker last;

  /** The store with that id and incarnation; added if it answers for the first time. */
  public Speaker of(NodeId node, Incarnation store) {
    if (last == null || last.node != node || !last.store.equals(store)) {
      last = find(node, store);
    }
    return last;
  }

  private Speaker find(NodeId node, Incarnation store) {
    List<Speaker> all = byNode.computeIfAbsent(node, key -> new ArrayList<>());
    for (Speaker each : all) {
      if (each.store.equals(store)) {
        return each;
      }
    }
    Speaker fresh = new Speaker(node, store, all.stream().noneMatch(each -> each.counted));
    all.add(fresh);
    return fresh;
  }

  /** Whether the store that {@code member} names cannot vote in that ballot any more. */
  boolean over(Member member, Ballot ballot) {
    for (Speaker each : byNode.getOrDefault(member.id(), List.of())) {
      if (each.countsFor(member)) {
        return each.gone || ballot.before(each.spoken);
      }
    }
    return false;
  }

  /** Notes that a store has lost its memory; returns null if it has never answered. */
  Speaker gone(NodeId node, Incarnation store) {
    for (Speaker each : byNode.getOrDefault(node, List.of())) {
      if (each.store.equals(store)) {
        each.gone = true;
        return each;
      }
    }
    return null;
  }

  /** One store. */
  public static final class Speaker {
    private final NodeId node;
    private final Incarnation store;
    private final boolean first;
    private Ballot spoken = Ballot.BOTTOM;
    private boolean gone;
    private boolean counted;

    Speaker(NodeId node, Incarnation store, boolean first) {
      this.node = node;
      this.store = store;
      this.first = first;
    }

    NodeId node() {
      return node;
    }

    /**
     * Notes that the store has given an answer that counts as the initial member's, or in a ballot
     * whose configuration names it.
     */
    void counted() {
      counted = true;
    }

    /** Whether no answer of another store with this id had counted before. */
    public boolean first() {
      return first;
    }

    /** Whether the configuration names this store: by its incarnation, or as the first one. */
    public boolean countsFor(Member member) {
      return member.id().equals(node)
          && (member.incarnation().equals(Incarnation.FIRST_STORE)
              ? first : member.incarnation().equals(store));
    }

    /** Notes an answer; returns true if its ballot is higher than those of all earlier answers. */
    boolean speaks(Ballot ballot) {
      boolean rises = spoken != ballot && spoken.before(ballot);
      if (rises) {
        spoken = ballot;
      }
      return rises;
    }
  }
}
