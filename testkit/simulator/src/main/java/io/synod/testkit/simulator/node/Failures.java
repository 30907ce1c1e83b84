package io.synod.testkit.simulator.node;

import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.machine.MachineFailure;
import io.synod.testkit.simulator.machine.OutdatedRelease;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.Objects;
import java.util.stream.Stream;

/** Turns an exception of the code under test into a violation: of one of its own invariants. */
public final class Failures {
  private static final int FRAMES = 12;

  private Failures() {}

  public static void report(EventSimulator simulator, ViolationReporter reporter, Object run,
      Throwable broken) {
    if (Stream.iterate(broken, Objects::nonNull, Throwable::getCause)
        .anyMatch(OutdatedRelease.class::isInstance)) {
      return;
    } else if (broken instanceof MachineFailure machine) {
      reporter.violated("StateMachine",
          run + " called " + machine.getMessage() + " of the state machine",
          "it threw " + machine.getCause() + " at " + where(machine.getCause()));
      return;
    }
    reporter.violated(
        "Invariant", run + " must never fail at " + simulator.now() / EventSimulator.MILLI + " ms",
        "it threw " + broken + " at " + where(broken));
  }

  private static String where(Throwable broken) {
    StringBuilder where = new StringBuilder(128);
    StackTraceElement[] stack = broken.getStackTrace();
    for (int i = 0; i < Math.min(FRAMES, stack.length); i++) {
      where.append(i == 0 ? "" : " < ").append(simple(stack[i]));
    }
    return where.toString();
  }

  private static String simple(StackTraceElement frame) {
    String type = frame.getClassName();
    return type.substring(type.lastIndexOf('.') + 1) + "." + frame.getMethodName() + ":"
        + frame.getLineNumber();
  }
}
