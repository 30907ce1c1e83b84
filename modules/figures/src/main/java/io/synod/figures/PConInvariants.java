package io.synod.figures;

import io.synod.figures.PCon.Phase1b;
import io.synod.figures.PCon.Phase1c;
import io.synod.figures.PCon.Phase2a;
import io.synod.figures.PCon.Phase2b;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * What holds in every state of {@link PCon}. Line numbers are those of the TLA+ module. In
 * production, classes of the same names in {@code io.synod.testkit.oracle} check this.
 */
public final class PConInvariants {
  private final PCon state;
  private final PConModel model;
  private final Set<Integer> closed;
  /** By acceptor, ballot and value: 462 to 464. */
  private final boolean[][][] votes;

  /** Of one state. */
  public PConInvariants(PCon state) {
    this(state, new TreeSet<>());
  }

  /**
   * The same where leaders may go on from one ballot to the next without a phase 1, as production
   * does when the acceptors change: in the {@code closed} ballots nothing more is proposed.
   */
  PConInvariants(PCon state, Set<Integer> closed) {
    this.state = state;
    this.closed = closed;
    this.model = state.model;
    this.votes = new boolean[model.acceptors()][model.ballots()][model.values()];
    for (PCon.Message message : state.msgs) {
      if (message instanceof Phase2b m) {
        votes[m.acc()][m.bal()][m.val()] = true;
      }
    }
  }

  /** The name of an invariant that does not hold. */
  public Optional<String> violated() {
    return !agreement() ? Optional.of("Agreement")
        : !accInv() ? Optional.of("PAccInv")
        : !msgsInv() ? Optional.of("P1bInv, P1cInv or P2aInv")
        : !shownIsSafe() ? Optional.of("ShowsSafeAt => SafeAt")
        : Optional.empty();
  }

  /** At most one value is chosen: 446 to 450. */
  public boolean agreement() {
    return chosen().size() <= 1;
  }

  Set<Integer> chosen() {
    Set<Integer> chosen = new TreeSet<>();
    for (int b = 0; b < model.ballots(); b++) {
      for (int v = 0; v < model.values(); v++) {
        int ballot = b;
        int value = v;
        if (isQuorum(b, a -> votes[a][ballot][value])) {
          chosen.add(v);
        }
      }
    }
    return chosen;
  }

  /** PAccInv: 485 to 488. */
  private boolean accInv() {
    for (int a = 0; a < model.acceptors(); a++) {
      int voted = state.maxVBal[a];
      if (state.maxBal[a] < voted // 486
          || !didNotVote(a, voted + 1, state.maxBal[a] - 1) // 487
          || voted != PCon.NONE && !votes[a][voted][state.maxVVal[a]]) { // 488
        return false;
      }
    }
    return true;
  }

  private boolean msgsInv() {
    for (PCon.Message message : state.msgs) {
      boolean holds = message instanceof Phase1b promise ? oneBInv(promise)
          : message instanceof Phase1c safe ? safeAt(safe.bal(), safe.val()) // P1cInv: 495
          : !(message instanceof Phase2a proposal) // P2aInv: 497 to 500
              || state.msgs.contains(new Phase1c(proposal.bal(), proposal.val()));
      if (!holds) {
        return false;
      }
    }
    return true;
  }

  /** P1bInv: 490 to 493. */
  private boolean oneBInv(Phase1b m) {
    return state.maxBal[m.acc()] >= m.bal() && m.bal() > m.mbal()
        && didNotVote(m.acc(), m.mbal() + 1, m.bal() - 1);
  }

  /** The theorem PT1: 505 to 507. */
  private boolean shownIsSafe() {
    for (int b = 0; b < model.ballots(); b++) {
      for (int v = 0; v < model.values(); v++) {
        for (Set<Integer> q : model.toRead(b)) {
          if (state.showsSafeAt(q, b, v) && !safeAt(b, v)) {
            return false;
          }
        }
      }
    }
    return true;
  }

  /**
   * SafeAt of the module VoteProof: in no lower ballot is there a quorum whose acceptors have voted
   * for another value or may still do so.
   */
  private boolean safeAt(int b, int v) {
    for (int c = 0; c < b; c++) {
      int lower = c;
      if (mayPropose(c, v) && isQuorum(c, a -> !votes[a][lower][v]
          && (state.maxBal[a] <= lower || !didNotVote(a, lower, lower)))) {
        return false;
      }
    }
    return true;
  }

  /** Whether another value than v has been proposed in ballot b, or may still be. */
  private boolean mayPropose(int b, int v) {
    return !closed.contains(b) || state.msgs.stream().anyMatch(
        message -> message instanceof Phase2a m && m.bal() == b && m.val() != v);
  }

  private boolean isQuorum(int b, IntPredicate which) {
    int those = 0;
    for (int a = 0; a < model.acceptors(); a++) {
      those += which.test(a) && model.votes(a, b) ? 1 : 0;
    }
    return 2 * those > model.voters(b);
  }

  /** DidNotVoteIn of the module VoteProof, for all ballots from {@code first} to {@code last}. */
  private boolean didNotVote(int a, int first, int last) {
    for (int b = first; b <= last; b++) {
      for (boolean voted : votes[a][b]) {
        if (voted) {
          return false;
        }
      }
    }
    return true;
  }
}
