package io.synod.tools.sim;

import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.oracle.Aspect;
import io.synod.testkit.simulator.Simulation;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import picocli.CommandLine.Option;

/** The option that chooses which aspects the runs check. */
final class CheckOptions {
  static final String WITHOUT_COST = "safety,progress";

  @Option(names = "--check", paramLabel = "LIST", defaultValue = "safety,progress,cost",
      description = WITHOUT_COST + " leaves out the limits on traffic and timing, which a module"
          + " of your own need not keep (default: ${DEFAULT-VALUE})")
  private String aspects;

  /** These runs with the chosen checks. Refuses a wrong list. */
  LongFunction<Simulation> applied(LongFunction<Simulation> runs) {
    boolean cost = checksCost();
    return seed -> runs.apply(seed).checkCost(cost);
  }

  /** This option as text after a space, unless it has its default. */
  String replay() {
    return checksCost() ? "" : " --check " + WITHOUT_COST;
  }

  private boolean checksCost() {
    Set<String> named =
        new TreeSet<>(List.of(aspects.toLowerCase(Locale.ROOT).strip().split(" *, *")));
    boolean cost = named.remove(Aspect.COST.label());
    if (!named.equals(Set.of(Aspect.SAFETY.label(), Aspect.PROGRESS.label()))) {
      throw CommandFailedException.usage("--check " + aspects + ": every run checks safety and"
          + " progress; give " + WITHOUT_COST + " or " + WITHOUT_COST + ",cost");
    }
    return cost;
  }
}
