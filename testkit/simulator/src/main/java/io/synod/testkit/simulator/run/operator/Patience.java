package io.synod.testkit.simulator.run.operator;

import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.run.Phase;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Lets the steps of an operator wait in virtual time. It throws {@link RunEnded} to end them. */
public record Patience(EventSimulator simulator, ViolationReporter reporter) {
  private static final long LIMIT = 60 * EventSimulator.SECOND;
  /** It looks often at first, so that the next step meets a cluster that has only just changed. */
  private static final int LOOKS_PER_DOUBLING = 16;

  /** These steps as a phase, if the seed has turned on that kind. */
  public static Phase phase(FaultKind kind, FaultScheduler faults, Runnable steps) {
    return Phase.of(kind, faults, () -> {
      try {
        steps.run();
      } catch (RunEnded ended) {
        // The simulator has the reason.
      }
      faults.heal();
    });
  }

  /** Returns whether the condition has come true within that time. It may wait itself. */
  public boolean await(long nanos, BooleanSupplier condition) {
    long began = simulator.now();
    while (!condition.getAsBoolean()) {
      long waited = simulator.now() - began;
      if (waited >= nanos) {
        return false;
      }
      pass(Math.max(EventSimulator.MILLI, waited / LOOKS_PER_DOUBLING));
    }
    return true;
  }

  public void pass(long nanos) {
    simulator.runUntil(simulator.now() + nanos);
    if (!simulator.violations().isEmpty() || simulator.dataLost()) {
      throw new RunEnded();
    }
  }

  /** Reports a violation unless the condition comes true within a minute. */
  public void require(
      String property, String fact, BooleanSupplier condition, Supplier<String> otherwise) {
    if (!await(LIMIT, condition)) {
      throw violated(property, fact, "a minute later, " + otherwise.get());
    }
  }

  /** Reports a violation; the caller throws the result. */
  public RunEnded violated(String property, String one, String other) {
    reporter.violated(property, one, other);
    return new RunEnded();
  }

  /** Runs these steps while another world keeps pace with this one, and reports its violations. */
  public void beside(EventSimulator other, String name, Runnable steps) {
    AtomicBoolean over = new AtomicBoolean();
    keepPace(other, name, over);
    try {
      steps.run();
    } finally {
      over.set(true);
    }
  }

  private void keepPace(EventSimulator other, String name, AtomicBoolean over) {
    simulator.after(EventSimulator.MILLI, () -> {
      if (!over.get()) {
        other.runUntil(other.now() + EventSimulator.MILLI);
        simulator.trace(other.traceHash());
        other.violations().forEach(found -> reporter.violated(
            found.property(), "in " + name + ", " + found.first(), found.second()));
        keepPace(other, name, over);
      }
    });
  }
}
