package io.synod.figures;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Lynch's "safe algorithm, centralized version", with majorities and ballots that exist from the
 * start. An action that is not enabled changes nothing.
 */
final class CentralizedBallots {
  private enum Stance { VOTED, ABSTAINED }

  private final Object[] val;
  private final Stance[][] stances;

  CentralizedBallots(int ballots, int processes) {
    val = new Object[ballots];
    stances = new Stance[ballots][processes];
  }

  void abstain(int i, int... ballots) {
    if (Arrays.stream(ballots).noneMatch(b -> stances[b][i] == Stance.VOTED)) {
      Arrays.stream(ballots).forEach(b -> stances[b][i] = Stance.ABSTAINED);
    }
  }

  void assignVal(int b, Object v) {
    if (val[b] == null
        && IntStream.range(0, b).allMatch(c -> v.equals(val[c]) || most(c, Stance.ABSTAINED))) {
      val[b] = v;
    }
  }

  void vote(int i, int b) {
    if (stances[b][i] == null) {
      stances[b][i] = Stance.VOTED;
    }
  }

  /** The value of ballot b if it has succeeded, or null. */
  Object decide(int b) {
    return most(b, Stance.VOTED) ? val[b] : null;
  }

  private boolean most(int b, Stance stance) {
    return 2 * Arrays.stream(stances[b]).filter(s -> s == stance).count() > stances[b].length;
  }
}
