package io.synod.tools.sim;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.node.OptionValues;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Scenario;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for the size of each run and for its faults. */
final class ScenarioOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--sim-seconds", paramLabel = "S", defaultValue = "10",
      description = "simulated seconds under faults (default: 10)")
  private double seconds;

  @Option(names = "--faults", paramLabel = "LIST", defaultValue = "all",
      completionCandidates = Kinds.class,
      description = {"all, none, or names separated by commas; each seed uses all of up to eight,"
          + " and otherwise about half (default: all)",
          "names: ${COMPLETION-CANDIDATES}"})
  private String faults;

  @Option(names = "--only-faults", paramLabel = "LIST",
      description = "injects only these single faults, such as crash.3,partition.1, or none")
  private String onlyFaults;

  @Option(names = "--nodes", paramLabel = "N", defaultValue = "0",
      description = "number of nodes, 1 to 9 (default: 2 to 7, by variant and seed)")
  private int nodes;

  @Option(names = "--clients", paramLabel = "N", defaultValue = "3",
      description = "number of clients (default: 3)")
  private int clients;

  @Option(names = "--think-millis", paramLabel = "T", defaultValue = "20",
      description = "simulated milliseconds between two requests of a client (default: 20)")
  private double thinkMillis;

  /** The names of all kinds of faults. */
  private static final class Kinds implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Arrays.stream(FaultKind.values()).map(FaultKind::label).iterator();
    }
  }

  /** The scenario for these options. Refuses wrong numbers and unknown names of faults. */
  Scenario scenario() {
    require(seconds > 0 && seconds <= 1e6, "--sim-seconds", "more than 0 and at most 1000000");
    require(nodes >= 0 && nodes <= 9, "--nodes", "1 to 9 nodes");
    require(clients >= 0 && clients <= 1000, "--clients", "0 to 1000 clients");
    require(thinkMillis >= 0.001 && thinkMillis <= 1e6, "--think-millis", "0.001 to 1000000");
    return new Scenario(nodes, seconds, OptionValues.parse("--faults", faults, FaultKind::parse),
        OptionValues.parse("--only-faults", onlyFaults, ScenarioOptions::only), clients,
        thinkMillis);
  }

  /** That scenario, except for the options that the user has given. */
  Scenario over(Scenario usual) {
    Scenario given = scenario();
    Function<String, Scenario> source =
        option -> spec.commandLine().getParseResult().hasMatchedOption(option) ? given : usual;
    return new Scenario((nodes > 0 ? given : usual).nodes(),
        source.apply("--sim-seconds").seconds(), source.apply("--faults").faults(),
        given.onlyFaults(), source.apply("--clients").clients(),
        source.apply("--think-millis").thinkMillis());
  }

  private static void require(boolean legal, String option, String expected) {
    if (!legal) {
      throw CommandFailedException.usage(option + ": expected " + expected);
    }
  }

  private static Optional<Set<String>> only(String onlyFaults) {
    if (onlyFaults == null) {
      return Optional.empty();
    }
    Set<String> names = new TreeSet<>();
    if (!onlyFaults.equals("none")) {
      Arrays.stream(onlyFaults.split(",")).map(String::trim).forEach(name -> {
        refuseUnknown(name);
        names.add(name);
      });
    }
    return Optional.of(names);
  }

  private static void refuseUnknown(String name) {
    int dot = name.indexOf('.');
    if (dot < 0 || !name.substring(dot + 1).matches("0|[1-9]\\d{0,8}")) {
      throw new IllegalArgumentException(
          "expected a kind of fault and a number, such as crash.3, not '" + name + "'");
    }
    FaultKind.parse(name.substring(0, dot));
  }
}
