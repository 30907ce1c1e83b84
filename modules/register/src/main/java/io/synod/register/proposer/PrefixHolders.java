package io.synod.register.proposer;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The acceptors of a pending era that have on disk everything that earlier eras alone have chosen.
 * Each has shown this for a 1c that a write quorum of the era has stored. That stays true in the
 * following ballots of the era. The safety argument is in docs/protocol.md.
 */
final class PrefixHolders {
  private final Map<NodeId, Member> holders = new TreeMap<>();
  private Era era = Era.ZERO;

  /** The leader writes in that era from now on. */
  void begin(Era next) {
    if (!era.equals(next)) {
      era = next;
      clear();
    }
  }

  /** The era is active, or this node no longer leads. */
  void clear() {
    holders.clear();
  }

  /** A write quorum has stored that 1c, and these acceptors have everything below it. */
  void add(Phase1c phase1c, Set<NodeId> acceptors) {
    acceptors.forEach(id -> holders.put(id, phase1c.configuration().member(id).orElseThrow()));
  }

  /** Whether they are a write quorum of {@code next}, with the same stores and roles. */
  boolean areWriteQuorumOf(Configuration next, QuorumSystem quorums) {
    Set<NodeId> staying = new TreeSet<>();
    next.members().stream().filter(holders::containsValue).map(Member::id).forEach(staying::add);
    return quorums.isWriteQuorum(staying);
  }
}
