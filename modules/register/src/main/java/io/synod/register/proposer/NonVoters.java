package io.synod.register.proposer;

import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The acceptors that would probably drop a 1c, as their answers to this leader show. */
final class NonVoters {
  /** An acceptor that is only slower than the others is fewer rounds behind. */
  private static final int ROUNDS = 8;

  /** The last 1b of each acceptor whose store is not the first one under its id. */
  private final Map<NodeId, Store> laterStores = new TreeMap<>();
  /** How many 1c's this node has made for each acceptor, up to {@link #ROUNDS}. */
  private final Map<NodeId, Integer> made = new TreeMap<>();
  /** Those that have ever stored one. Their later answers may only wait behind a large message. */
  private final Set<NodeId> storing = new TreeSet<>();

  private record Store(Ballot promised, Incarnation incarnation) {}

  void onReply(NodeId from, Reply reply) {
    if (reply instanceof Promise promise) {
      laterStores.compute(from, (id, before) ->
          promise.firstStore() ? null : new Store(promise.ballot(), promise.incarnation()));
    } else if (reply instanceof BallotStarted) {
      storing.add(from);
    }
  }

  /**
   * Called once for each 1c that follows a phase 1. Only this leader's own 1b's are recent enough;
   * a late one counts in its next round.
   */
  Set<NodeId> forNext(Phase1c phase1c) {
    Configuration members = phase1c.configuration();
    made.keySet().retainAll(members.acceptors());
    storing.retainAll(members.acceptors());
    Set<NodeId> found = new TreeSet<>();
    for (NodeId id : members.acceptors()) {
      Store store = laterStores.get(id);
      int rounds = made.merge(id, 1, (before, one) -> Math.min(ROUNDS, before + one));
      if (rounds == ROUNDS && !storing.contains(id) && !members.isAuxiliary(id)
          || store != null && store.promised().sameLeader(phase1c.ballot())
              && !members.votes(id, store.incarnation(), false)) {
        found.add(id);
      }
    }
    return found;
  }
}
