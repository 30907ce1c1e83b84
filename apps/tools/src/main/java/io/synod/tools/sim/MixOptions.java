package io.synod.tools.sim;

import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variants;
import io.synod.tools.bank.Flaw;
import io.synod.tools.mix.Feature;
import io.synod.tools.mix.Mixture;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option for runs whose seeds draw their features. */
final class MixOptions {
  private static final List<String> DRAWN = List.of("--variant", "--election", "--config", "-D",
      "--reconfigure", "--change-variant", "--state-on-disk", "--hosts", "--sites",
      "--round-trips");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--mix", description = "each seed draws its variant, quorums, election, size,"
      + " hosts and features of the application; reports which of them have met")
  private boolean mix;

  /** Refuses options that contradict it. */
  boolean given() {
    DRAWN.stream().filter(option -> mix && isGiven(option)).forEach(option -> {
      throw CommandFailedException.usage(
          "with --mix, each seed draws what " + option + " chooses: omit one of them");
    });
    if (mix && isGiven("--nodes") && !isGiven("--seed")) {
      throw CommandFailedException.usage(
          "with --mix, each seed draws its size: omit --nodes, or give a single --seed");
    }
    return mix;
  }

  private boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  /** The run of each seed. */
  LongFunction<Simulation> simulations(ScenarioOptions scenario, Flaw flaw, HostsOptions hosts) {
    Optional<Consumer<String>> log = hosts.log();
    Variants variants = new Variants();
    return seed -> {
      Mixture mixture = new Mixture(seed);
      if (log.isPresent() && !mixture.has(Feature.HOSTS)) {
        throw CommandFailedException.usage(
            "--log is for hosts, and seed " + seed + " draws nodes: use --trace FILE");
      } else if (hosts.group().isPresent() && !mixture.has(Feature.HOSTS)) {
        throw CommandFailedException.usage(
            "--group is for hosts, and seed " + seed + " draws nodes: omit it");
      }
      Simulation run = mixture.simulation(variants, flaw, log, hosts.group());
      return run.scenario(scenario.over(run.scenario()));
    };
  }
}
