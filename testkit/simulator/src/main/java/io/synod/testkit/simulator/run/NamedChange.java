package io.synod.testkit.simulator.run;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.reconfig.rules.Suspension;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.PossibleConfigurations;
import io.synod.testkit.simulator.node.SimulatedNode;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * One request of an operator. The era that it makes must differ from the one before only in what
 * the request names ({@code AltersOnlyWhatItNames}), whatever the asked node knows.
 */
public final class NamedChange {
  private final String text;
  private final UnaryOperator<Configuration> change;
  private final PossibleConfigurations eras;
  private final ViolationReporter reporter;
  /** The last decided era when the asked node last computed the change. */
  private Era found = Era.ZERO;

  /** {@code text} is the change as an operator types it. */
  public NamedChange(String text, UnaryOperator<Configuration> change, PossibleConfigurations eras,
      ViolationReporter reporter) {
    this.text = text;
    this.change = change;
    this.eras = eras;
    this.reporter = reporter;
  }

  /** Asks that node. There is no outcome if it stops. */
  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  public void ask(SimulatedNode at, Optional<Era> expected, Consumer<ChangeOutcome> then) {
    at.event(() -> at.process().membership().change(expected, text, before -> {
      found = eras.lastDecided();
      return change.apply(before);
    }, new ReconfigurationClient.Listener() {
      @Override
      public void doing(String what) {}

      @Override
      public void done(ChangeOutcome outcome) {
        if (outcome instanceof ChangeOutcome.Active active) {
          check(at.id() + " was asked for '" + text + "'"
              + expected.map(era -> " after era " + era).orElse(""), expected, active.era());
        }
        then.accept(outcome);
      }
    }));
  }

  private void check(String request, Optional<Era> expected, Era era) {
    boolean wasSo = era.compareTo(found) <= 0 && leadsFrom(era, era);
    if (!wasSo) {
      Era before = new Era(Math.max(0, era.number() - 1));
      if (!expected.orElse(before).equals(before) || !leadsFrom(before, era)) {
        reporter.violated("AltersOnlyWhatItNames", request,
            "that made era " + era + " with " + eras.of(era) + " from " + eras.of(before));
      }
    }
  }

  private boolean leadsFrom(Era before, Era after) {
    try {
      Configuration named = Suspension.carriedOver(eras.of(before), change.apply(eras.of(before)));
      return named.sameMembers(eras.of(after));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
