package io.synod.api.consensus;

import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.register.Phase1Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The values that a successful read shows to be safe (ShowsSafeAt of PCon), for all instances at
 * once.
 */
record SafeValues(Phase1Outcome.Committed read) {
  /**
   * The safe values of consecutive instances, starting at {@code from}: the votes found, and SKIP
   * in the gaps.
   */
  List<Value> window(InstanceId from) {
    List<Value> window = new ArrayList<>();
    for (Vote vote : read.votes()) {
      long gap = vote.instance().minus(from) - window.size();
      if (gap >= 0) {
        for (long i = 0; i < gap; i++) {
          window.add(Value.SKIP);
        }
        window.add(vote.value());
      }
    }
    return window;
  }

  /**
   * The values of consecutive instances, starting with {@code from}, below {@code decidedBelow}.
   * They are decided. This also holds for eras that were not read because they have ended. A
   * write quorum of the active era holds everything that was decided in them, so the reader has
   * already fetched that.
   */
  List<Value> decidedFrom(InstanceId from) {
    List<Value> decided = new ArrayList<>();
    InstanceId next = from;
    for (Vote vote : read.votes()) {
      if (vote.instance().equals(next) && next.before(read.decidedBelow())) {
        decided.add(vote.value());
        next = next.next();
      }
    }
    return decided;
  }

  /**
   * The first Reconfigure among the votes, starting at {@code from}, that follows the era
   * {@code expected}.
   */
  Optional<Reconfigure> change(Era expected, InstanceId from) {
    for (Vote vote : read.votes()) {
      if (!vote.instance().before(from) && vote.value().kind() == Value.Kind.RECONFIGURE) {
        Reconfigure change = Reconfigure.decode(vote.value());
        if (change.hasEffectAfter(expected)) {
          return Optional.of(change);
        }
      }
    }
    return Optional.empty();
  }
}
