package io.synod.tools.sim;

import io.synod.commands.cli.Progress;
import io.synod.node.variant.VariantText;
import io.synod.testkit.oracle.Aspect;
import io.synod.testkit.shrink.Shrinker;
import io.synod.testkit.shrink.Shrunk;
import io.synod.testkit.simulator.Scenario;
import io.synod.testkit.simulator.SimulationReport;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Function;

/**
 * Describes a failing run: the seed, the violated property, the two facts that contradict each
 * other, a command that replays the run, and the smallest failing run that was found, with its
 * history.
 *
 * @param replay the command that runs the failing seed again
 * @param shrunk null if no smaller run was searched for
 * @param shrunkReplay the command that runs the smallest one, or null
 */
record FailureReport(SimulationReport report, String replay, Shrunk shrunk, String shrunkReplay) {
  /**
   * Searches for a smaller run that also fails.
   *
   * @param budget the most runs for the search; 0 skips it
   * @param command gives the command that runs the failing seed with a scenario
   */
  static FailureReport of(
      FinishedRun failing, int budget, Function<Scenario, String> command, Progress progress) {
    SimulationReport report = failing.report();
    Scenario scenario = failing.simulation().scenario();
    if (budget == 0) {
      return new FailureReport(report, command.apply(scenario), null, null);
    }
    progress.show("seed " + report.seed() + " fails; searching for a smaller run that fails");
    Shrunk shrunk = new Shrinker(failing.simulation(), budget).shrink();
    return new FailureReport(
        report, command.apply(scenario), shrunk, command.apply(shrunk.scenario()));
  }

  /** A text as one word for a shell. */
  static String word(String text) {
    return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  void print(PrintWriter out) {
    out.println(report);
    out.println("replay: " + replay);
    Aspect aspect = report.firstViolation().orElseThrow().aspect();
    out.println("this concerns " + aspect.label() + (aspect != Aspect.COST ? ""
        : ": if your module is meant to have other traffic or timing, add --check "
            + CheckOptions.WITHOUT_COST));
    if (shrunk != null) {
      out.println();
      out.println("smallest failing run among " + (shrunk.runs() + 1) + " runs"
          + (shrunk.minimal() ? "" : " (the budget of --shrink-runs is used up)") + ":");
      out.println(shrunk.report());
      out.println("replay: " + shrunkReplay);
      if (!shrunkReplay.matches(".* --(config|hosts|mix) .*") && !shrunkReplay.contains("'")
          && !VariantText.mayHavePath(report.variant())) {
        out.println("change its messages: run synod play, and open its page " + address());
      }
      out.println("its history:");
      shrunk.history().forEach(line -> out.println("  " + line));
    }
    out.println();
  }

  /** The page of the playground takes the same options. */
  private String address() {
    return "/steps?" + shrunkReplay.substring(shrunkReplay.indexOf("--") + 2).strip()
        .replace("+", "%2B").replace(" --", "&").replace(" -D ", "&D=").replace(' ', '=');
  }

  List<String> history() {
    return shrunk == null ? List.of() : shrunk.history();
  }
}
