package io.synod.testkit.oracle.era;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.message.ReconfigMessage.RequestReconfiguration;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Reconfigure;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.Recorded;
import io.synod.testkit.oracle.history.PossibleConfigurations;
import org.junit.jupiter.api.Test;

/** Eras that no operator has asked for; n3 is the member whose role changes. */
class AutomationUndoesOnlyItsOwnTest {
  private static final Configuration ALL = Recorded.THREE;
  private static final Configuration LEARNER = new Change.Replace(
      Recorded.N3, Seat.parse("n3@c:1=learner")).applyTo(ALL);

  private final Recorded findings = new Recorded();
  private final PossibleConfigurations eras = new PossibleConfigurations(ALL);
  private final Oracle oracle = new AutomationUndoesOnlyItsOwn(findings, eras);
  private Era last = Era.ZERO;

  private void automatic(Configuration next) {
    eras.delivered(Recorded.L1, Recorded.at(1), new Reconfigure(last, next).encode());
    last = last.next();
  }

  private void requested(Configuration next) {
    eras.queued(Recorded.L1, Recorded.N2, new RequestReconfiguration(1, last, next));
    automatic(next);
  }

  @Test
  void aVoteThatWasTakenMustBeGivenBack() {
    automatic(LEARNER);
    assertThat(oracle.settled()).isFalse();
    automatic(ALL);
    assertThat(oracle.settled()).isTrue();
    findings.green();
  }

  @Test
  void onlyAnOperatorMayGiveAVoteToItsLearner() {
    requested(LEARNER);
    requested(ALL);
    requested(LEARNER);
    findings.green();
    automatic(ALL);
    findings.red(AutomationUndoesOnlyItsOwn.class, "an operator has made [n3] learners");
  }

  @Test
  void aRemovalWithoutARequestIsFound() {
    automatic(new Change.Remove(Recorded.N3).applyTo(ALL));
    findings.red(AutomationUndoesOnlyItsOwn.class, "it changes more than votes");
  }
}
