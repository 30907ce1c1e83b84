package io.synod.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.figures.PCon.Phase1b;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * All states of the small model of the module: 3 acceptors, 2 values, 3 ballots. States that differ
 * only in the names of acceptors and values are visited once ({@link PConCode}).
 */
class PConTest {
  private static final Set<Integer> ABC = acceptors(0, 1, 2);
  private static final PConModel SMALL = new PConModel(2, 3, List.of(ABC, ABC, ABC));

  private final Set<PConCode> seen = new HashSet<>();
  private final Deque<PCon> open = new ArrayDeque<>();
  private UnaryOperator<PCon> mutant = state -> state;
  private BiConsumer<PCon, PCon> onStep = (state, next) -> {};

  private static Set<Integer> acceptors(Integer... which) {
    return new TreeSet<>(List.of(which));
  }

  /** Visits all states that follow, or stops at one in which something is violated. */
  private Optional<String> explore(PCon first, Function<PConInvariants, Optional<String>> check) {
    add(first);
    while (!open.isEmpty()) {
      PCon state = open.pop();
      Optional<String> violated = check.apply(new PConInvariants(state));
      if (violated.isPresent()) {
        return violated.map(what -> what + " in " + state);
      }
      expand(state);
    }
    return Optional.empty();
  }

  private void expand(PCon state) {
    PConModel model = state.model;
    PCon next = state.copy();
    for (int b = 0; b < model.ballots(); b++) {
      next = next.phase1a(b) ? take(next, state) : next;
      for (int v = 0; v < model.values(); v++) {
        next = next.phase1c(b, v) ? take(next, state) : next;
        next = next.phase2a(b, v) ? take(next, state) : next;
      }
      for (int a = 0; a < model.acceptors(); a++) {
        next = next.phase1b(a, b) ? take(next, state) : next;
        for (int v = 0; v < model.values(); v++) {
          next = next.phase2b(a, b, v) ? take(next, state) : next;
        }
      }
    }
  }

  private PCon take(PCon next, PCon state) {
    PCon taken = mutant.apply(next);
    onStep.accept(state, taken);
    add(taken);
    return state.copy();
  }

  private void add(PCon state) {
    if (seen.add(PConCode.of(state))) {
      open.push(state);
    }
  }

  /** No invariant speaks of 1a messages, so that all of them may be there from the beginning. */
  private static PCon begun(PConModel model) {
    PCon first = new PCon(model);
    for (int b = 0; b < model.ballots(); b++) {
      first.phase1a(b);
    }
    return first;
  }

  @Tag("exhaustive")
  @Test
  void invariantsHoldInEveryState() {
    assertThat(explore(begun(SMALL), PConInvariants::violated)).isEmpty();
    assertThat(seen).hasSize(90_632);
  }

  /** The first leaves, and its ballots may still be going on. */
  @Tag("exhaustive")
  @Test
  void invariantsHoldWhenAnAcceptorLeaves() {
    PConModel change = new PConModel(2, 3, List.of(ABC, ABC, acceptors(1, 2)));
    assertThat(explore(begun(change), PConInvariants::violated)).isEmpty();
    assertThat(seen).hasSize(86_304);
  }

  @Test
  void invariantsHoldWhenAllAcceptorsAreReplaced() {
    PConModel change = new PConModel(2, 3, List.of(acceptors(0), acceptors(1, 2), acceptors(1, 2)));
    assertThat(explore(begun(change), PConInvariants::violated)).isEmpty();
    assertThat(seen).hasSize(6_972);
  }

  @Test
  @Tag("exhaustive")
  void invariantsHoldWhenOneOfThreeAcceptorsIsReplaced() {
    PConModel change = new PConModel(2, 4, List.of(ABC, ABC, acceptors(1, 2, 3)));
    assertThat(explore(begun(change), PConInvariants::violated)).isEmpty();
    assertThat(seen).hasSize(1_547_520);
  }

  @Test
  void everyStepRefinesVotingAndChoosesTheSame() {
    checkRefinement();
  }

  @Test
  void acceptorsThatReportNoVotesDoNotRefineVoting() {
    mutant = PConTest::withoutVotes;
    assertThatThrownBy(this::checkRefinement).hasMessageStartingWith("No step of Voting");
  }

  private void checkRefinement() {
    PCon first = begun(new PConModel(2, 3, List.of(ABC, ABC)));
    assertThat(new Voting(first).isInitial()).isTrue();
    onStep = (state, next) -> {
      Voting after = new Voting(next);
      if (!new Voting(state).allows(after)) {
        throw new AssertionError("No step of Voting from " + state + " to " + next);
      }
      assertThat(after.chosen()).isEqualTo(new PConInvariants(next).chosen());
    };
    explore(first, state -> Optional.empty());
  }

  @Test
  void anEarlier1cShowsAValueSafeThatHasNoVote() {
    PCon s = begun(SMALL);
    assertThat(s.phase1b(0, 0) && s.phase1b(1, 0) && s.phase1c(0, 0) && s.phase1c(0, 1)).isTrue();
    assertThat(s.phase2a(0, 0) && s.phase2b(0, 0, 0)).isTrue();
    assertThat(s.phase1b(1, 1) && s.phase1b(2, 1) && s.phase1b(0, 2) && s.phase1b(1, 2)).isTrue();
    assertThat(s.phase1c(2, 1)).as("against the vote in ballot 0").isFalse();
    assertThat(s.phase1c(1, 1)).isTrue();
    assertThat(s.phase1c(2, 1) && s.phase1c(2, 0)).as("after the 1c of ballot 1").isTrue();
    assertThat(new PConInvariants(s).violated()).isEmpty();
  }

  /** An acceptor that reports no votes in its 1b messages. */
  private static PCon withoutVotes(PCon state) {
    Set<PCon.Message> msgs = new LinkedHashSet<>();
    state.msgs.forEach(message -> msgs.add(message instanceof Phase1b m
        ? new Phase1b(m.acc(), m.bal(), PCon.NONE, PCon.NONE) : message));
    return new PCon(state.model, state.maxBal, state.maxVBal, state.maxVVal, msgs);
  }

  @Test
  void acceptorsThatReportNoVotesAreFound() {
    mutant = PConTest::withoutVotes;
    assertThat(explore(begun(SMALL), PConInvariants::violated)).isPresent();
  }

  @Test
  void withAcceptorsThatReportNoVotesTwoValuesAreChosen() {
    mutant = PConTest::withoutVotes;
    assertThat(explore(begun(SMALL),
        state -> state.agreement() ? Optional.empty() : Optional.of("Agreement"))).isPresent();
  }
}
