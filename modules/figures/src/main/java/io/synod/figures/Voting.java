package io.synod.figures;

import io.synod.figures.PCon.Phase2b;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** A state of Lamport's voting algorithm (module VoteProof), with fixed acceptors. */
final class Voting {
  private final int[] maxBal;
  private final List<Phase2b> votes;

  /** The refinement mapping: the votes are the 2b messages. */
  Voting(PCon state) {
    maxBal = state.maxBal.clone();
    votes = state.msgs.stream().filter(Phase2b.class::isInstance).map(Phase2b.class::cast).toList();
  }

  boolean isInitial() {
    return votes.isEmpty() && Arrays.stream(maxBal).allMatch(b -> b == PCon.NONE);
  }

  /** Whether IncreaseMaxBal, VoteFor or stuttering leads to the next state. */
  boolean allows(Voting next) {
    List<Phase2b> added = next.votes.stream().filter(m -> !votes.contains(m)).toList();
    if (added.size() > 1 || !next.votes.containsAll(votes)) {
      return false;
    }
    if (added.isEmpty()) {
      return count(a -> next.maxBal[a] < maxBal[a]) == 0
          && count(a -> next.maxBal[a] > maxBal[a]) <= 1;
    }
    Phase2b vote = added.get(0);
    return maxBal[vote.acc()] <= vote.bal()
        && votes.stream().noneMatch(m -> m.bal() == vote.bal() && m.val() != vote.val())
        && safeAt(vote.bal(), vote.val())
        && count(a -> next.maxBal[a] != (a == vote.acc() ? vote.bal() : maxBal[a])) == 0;
  }

  Set<Integer> chosen() {
    Set<Integer> chosen = new TreeSet<>();
    for (Phase2b m : votes) {
      if (isQuorum(a -> votes.contains(new Phase2b(a, m.bal(), m.val())))) {
        chosen.add(m.val());
      }
    }
    return chosen;
  }

  private boolean safeAt(int b, int v) {
    return b == 0 || IntStream.range(PCon.NONE, b).anyMatch(c -> (c == PCon.NONE || safeAt(c, v))
        && isQuorum(a -> maxBal[a] >= b && votes.stream().noneMatch(
            m -> m.acc() == a && (m.bal() == c ? m.val() != v : c < m.bal() && m.bal() < b))));
  }

  private boolean isQuorum(IntPredicate which) {
    return 2 * count(which) > maxBal.length;
  }

  private long count(IntPredicate which) {
    return IntStream.range(0, maxBal.length).filter(which).count();
  }
}
