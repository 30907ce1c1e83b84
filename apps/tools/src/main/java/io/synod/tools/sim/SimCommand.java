package io.synod.tools.sim;

import io.synod.api.plugin.VariantNames;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Progress;
import io.synod.commands.cli.Tool;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.OptionValues;
import io.synod.node.variant.VariantText;
import io.synod.testkit.mutation.HostMutants;
import io.synod.testkit.mutation.Mutant;
import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.ClusterSizes;
import io.synod.testkit.simulator.Scenario;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantMarks;
import io.synod.testkit.simulator.Variants;
import io.synod.testkit.trace.TraceWriter;
import io.synod.tools.bank.BankMutants;
import io.synod.tools.bank.Flaw;
import io.synod.tools.mix.Mixture;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod sim}: runs the deterministic simulator with one or many seeds. */
@Command(name = "sim", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Runs whole clusters with faults in virtual time, and checks the properties of"
        + " the protocol.",
    footer = {"", "Example: synod sim --variant all --seeds 1-1000 --sim-seconds 10"})
public final class SimCommand implements Tool {
  /** Most sabotages are found within this number of seeds. */
  private static final long SABOTAGE_SEEDS = 200;

  private final List<String> warnings = new ArrayList<>();

  @Spec
  private CommandSpec spec;

  @Option(names = "--variant", paramLabel = "V", defaultValue = "multi-paxos",
      description = OptionValues.VARIANT_HELP + "; several separated by commas, or all"
          + " (default: ${DEFAULT-VALUE})")
  private String variant;

  @Option(names = "--election", paramLabel = "E",
      description = "replaces the election of the variant; with fixed, n1 leads")
  private String election;

  @Option(names = "--seed", paramLabel = "N", description = "runs one seed; the same seed always"
      + " gives the same run")
  private Long seed;

  @Option(names = "--seeds", paramLabel = "A-B",
      description = "runs all seeds from A to B, on all cores, until one fails")
  private String seeds;

  @Option(names = "--keep-going", description = "continues with the other seeds after one has"
      + " failed")
  private boolean keepGoing;

  @Mixin
  private ConfigurationOptions configuration;

  @Mixin
  private ScenarioOptions scenario;

  @Mixin
  private HostsOptions hosts;

  @Mixin
  private MixOptions mix;

  @Mixin
  private CheckOptions check;

  @Option(names = "--shrink-runs", paramLabel = "N", defaultValue = "300",
      description = "how many runs may be used to find a smaller failing run; 0: do not search"
          + " (default: 300)")
  private int shrinkRuns;

  @Option(names = "--trace", paramLabel = "FILE",
      description = "writes the events of one seed as JSON lines, see docs/formats.md")
  private Path trace;

  @Mixin
  private DiagramOptions diagram;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Option(names = "--reconfigure",
      description = "changes members again and again, among seven nodes")
  private boolean reconfigure;

  @Option(names = "--change-variant",
      description = "as --reconfigure, and also changes to and from vertical-paxos;"
          + " with --hosts, groups change their variants, quorums and replicas")
  private boolean changeVariant;

  @Option(names = "--state-on-disk",
      description = "the state machine has files, and a consumer reads the change feed")
  private boolean stateOnDisk;

  @Option(names = "--operator", description = "seeds also draw small limits, a second cluster, and"
      + " the procedures and mistakes of an operator, as they do with --mix")
  private boolean operator;

  @Option(names = "--sabotage", paramLabel = "NAME",
      description = "runs a mutation, which breaks one rule on purpose, and stops at the first seed"
          + " that shows it; list: prints all names; all: runs each in turn (seeds 1-200 by"
          + " default)")
  private String sabotage;

  @Override
  public Integer call() throws InterruptedException {
    List<Mutant> mutants = hosts.given() && !mix.given() ? HostMutants.all()
        : mix.given() ? BankMutants.all() : Mutants.all();
    if ("list".equals(sabotage)) {
      warnOfUnused("--sabotage list",
          Predicate.not(Set.of("--sabotage", "--hosts", "--mix", "--json")::contains));
      return MutantTable.list(mutants, spec.commandLine().getOut(), json);
    }
    diagram.check();
    SeedRange range = range();
    if ("all".equals(sabotage)) {
      warnOfUnused("--sabotage all", Set.of("--trace", "--diagram", "--from", "--to", "--group",
          "--keep-going", "--shrink-runs", "--growth")::contains);
      return new MutantTable(mutants, rule -> check.applied(runsWith(rule)), range, json)
          .hunt(spec.commandLine().getOut());
    } else if (hosts.wantsGrowth()) {
      warnOfUnused("--growth", Predicate.not(
          Set.of("--growth", "--hosts", "--groups", "--variant", "--seed", "--log", "--json")
              ::contains));
      return growth(range);
    }
    List<LongFunction<Simulation>> simulations = runs();
    ConfigurationLoader.warn(configuration.warnings(), spec.commandLine().getErr());
    if (trace != null) {
      return traced(simulations, range);
    }
    try (InterruptHandler interruptHandler = new InterruptHandler();
        Progress progress = Progress.onTerminal(json)) {
      CampaignTotals campaignTotals =
          new Campaign(simulations, range, keepGoing, totals()).run(progress, interruptHandler);
      return print(campaignTotals, progress, interruptHandler);
    }
  }

  /**
   * The run that options of this command describe, such as {@code --seed=7}. Refuses wrong options
   * with an IllegalArgumentException.
   */
  public static Simulation runOf(List<String> options) {
    SimCommand command = new SimCommand();
    try {
      new CommandLine(command).parseArgs(options.toArray(String[]::new));
      return command.runs().get(0).apply(command.range().first());
    } catch (CommandLine.ParameterException | CommandFailedException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private int growth(SeedRange range) {
    try {
      hosts.printGrowth(givenVariant(), range.first(), json);
      return ExitCodes.DONE;
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  private SeedRange range() {
    if (seed != null && seeds != null) {
      throw CommandFailedException.usage("give either --seed or --seeds, not both");
    }
    if (seeds != null) {
      return SeedRange.parse(seeds);
    }
    if (seed == null && sabotage != null) {
      return new SeedRange(1, SABOTAGE_SEEDS);
    }
    long one = seed == null ? 1 : seed;
    return new SeedRange(one, one);
  }

  /** For each variant, the run of each seed. */
  private List<LongFunction<Simulation>> runs() {
    if (!mix.given()) {
      return simulations().stream().map(run -> check.applied(run::seed)).toList();
    }
    return List.of(check.applied(sabotage == null
        ? mix.simulations(scenario, Flaw.NONE, hosts)
        : runsWith(OptionValues.parse("--sabotage", sabotage, BankMutants::named))));
  }

  private LongFunction<Simulation> runsWith(Mutant rule) {
    return rule.alteration() instanceof Flaw flaw
        ? mix.simulations(scenario, flaw, hosts) : broken(rule)::seed;
  }

  private List<Simulation> simulations() {
    try {
      if (sabotage != null) {
        return List.of(broken(OptionValues.parse(
            "--sabotage", sabotage, hosts.given() ? HostMutants::named : Mutants::named)));
      } else if (hosts.given()) {
        return List.of(hosts.simulation(givenVariant(), scenario, Alteration.NONE));
      }
      Optional<String> given = givenVariant();
      if (configuration.isFile() && given.isEmpty()) {
        return List.of(simulation(new Variants(), null));
      }
      Variants variants = new Variants();
      List<Simulation> all = new ArrayList<>();
      String wanted = given.orElse(variant);
      boolean each = wanted.equalsIgnoreCase("all");
      List<String> names = new ArrayList<>(each ? Variants.names() : VariantText.list(wanted));
      if (each && election == null && !reconfigure && !changeVariant) {
        names.add(Variants.ABD);
      }
      for (String name : names) {
        all.add(simulation(variants, ConfigurationOptions.spelled(name.trim())));
      }
      return all;
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  /** The value of --variant or of -D synod.variant. Both may be given if they agree. */
  private Optional<String> givenVariant() {
    Optional<String> key = configuration.variantKey();
    if (!spec.commandLine().getParseResult().hasMatchedOption("--variant")) {
      return key;
    }
    if (key.isPresent()
        && !VariantNames.wellKnown(key.get()).equals(VariantNames.wellKnown(variant))) {
      throw CommandFailedException.usage("--variant " + variant + " and -D synod.variant="
          + key.get() + " contradict each other: give only one");
    }
    return Optional.of(variant);
  }

  /** A run of the variant with that name; null is the variant of the configuration file. */
  private Simulation simulation(Variants variants, String name) {
    Scenario size = scenario.scenario();
    if (configuration.given() && election != null) {
      throw CommandFailedException.usage(
          "give -D synod.election=" + election + " instead of --election");
    }
    Variant chosen;
    if (configuration.given() || ConfigurationOptions.hasFiles(name)) {
      ConfigurationOptions.Configured configured = configuration.configured(
          Optional.ofNullable(name), Optional.ofNullable(election), size.nodes());
      chosen = configured.variant();
      size = size.nodes(configured.nodes());
    } else {
      chosen = named(variants, name);
    }
    if (VariantMarks.keepsRegisters(chosen) && (election != null || reconfigure)) {
      throw CommandFailedException.usage(
          "abd has neither leader nor log: omit --election and --reconfigure");
    }
    if (VariantMarks.keepsRegisters(chosen)) {
      warnOfUnused("abd, which has no state machine", "--state-on-disk"::equals);
      warnOfUnused("abd, which has no log", "--operator"::equals);
    }
    ClusterSizes.require(chosen, size.nodes());
    return Simulation.of(chosen).scenario(size).reconfigure(reconfigure)
        .changeVariant(changeVariant).stateOnDisk(stateOnDisk).operator(operator);
  }

  private Variant named(Variants variants, String name) {
    Variant named = OptionValues.parse("--variant", name, variants::named);
    return election == null ? named
        : OptionValues.parse("--election", election, other -> variants.electing(named, other));
  }

  /** A run of the given variant or, by default, of the variant in which this sabotage is found. */
  private Simulation broken(Mutant rule) {
    if (hosts.given()) {
      return hosts.simulation(givenVariant(), scenario, rule.alteration());
    }
    Simulation honest = simulation(new Variants(), givenVariant().orElse(rule.variant()));
    return honest.reconfigure(reconfigure || changeVariant || rule.reconfigures())
        .sabotage(rule.alteration());
  }

  private CampaignTotals totals() {
    return new CampaignTotals(scenario.scenario(), mix.given());
  }

  /** The command that runs that seed again, with this scenario. */
  private String replay(SimulationReport report, Scenario size) {
    return "synod sim "
        + (mix.given() ? "--mix" : "--variant " + FailureReport.word(report.variant()))
        + " --seed " + report.seed() + configuration.replay() + check.replay()
        + (election == null ? "" : " --election " + election)
        + (reconfigure ? " --reconfigure" : "") + (changeVariant ? " --change-variant" : "")
        + (stateOnDisk ? " --state-on-disk" : "") + (operator ? " --operator" : "")
        + (sabotage == null ? "" : " --sabotage " + sabotage) + " " + hosts.replay(size);
  }

  /** Scripts may pass such options, so they are not refused. */
  private void warnOfUnused(String mode, Predicate<String> unused) {
    spec.commandLine().getParseResult().matchedOptionsSet().stream()
        .map(CommandLine.Model.OptionSpec::longestName).filter(unused)
        .forEach(option -> warn(option + " has no effect with " + mode + ": omit it"));
  }

  private void warn(String line) {
    warnings.add(line);
    ConfigurationLoader.warn(Set.of(line), spec.commandLine().getErr());
  }

  private int traced(List<LongFunction<Simulation>> simulations, SeedRange range) {
    if (seeds != null || simulations.size() > 1) {
      throw CommandFailedException.usage(
          "--trace writes one run: give one --variant, and --seed instead of --seeds");
    }
    Simulation simulation = simulations.get(0).apply(range.first());
    try (Progress progress = Progress.onTerminal(json);
        InterruptHandler interruptHandler = new InterruptHandler()) {
      CampaignTotals campaignTotals = totals();
      FinishedRun run = writeTrace(simulation);
      campaignTotals.add(run);
      campaignTotals.took(run.report().wallSeconds());
      return print(campaignTotals, progress, interruptHandler);
    }
  }

  private FinishedRun writeTrace(Simulation simulation) {
    try (TraceWriter writer = new TraceWriter(trace)) {
      FinishedRun run = FinishedRun.running(simulation.trace(writer));
      return new FinishedRun(simulation, run.report(), run.cpuSeconds());
    } catch (IOException | UncheckedIOException e) {
      throw CommandFailedException.failed(
          "cannot write the trace to " + trace + ": " + IoErrors.reason(e), e);
    }
  }

  private int print(CampaignTotals campaignTotals, Progress progress,
      InterruptHandler interruptHandler) {
    PrintWriter out = spec.commandLine().getOut();
    FinishedRun failing = campaignTotals.firstFailing();
    hosts.endLog();
    FailureReport story = failing == null ? null : FailureReport.of(failing,
        interruptHandler.requested() ? 0 : shrinkRuns,
            size -> replay(failing.report(), size), progress);
    progress.close();
    if (mix.given() && (failing != null || campaignTotals.seeds() == 1)) {
      out.println("drawn: "
          + new Mixture((failing == null ? campaignTotals.first() : failing).report().seed()));
    }
    if (story != null) {
      story.print(out);
    } else {
      campaignTotals.missed().warnings().forEach(this::warn);
    }
    out.flush();
    Path drawn = null;
    try {
      drawn = draw(campaignTotals, story);
    } finally { // the totals are printed even if nothing can be drawn
      printTotals(campaignTotals, story, drawn);
    }
    if (failing == null && campaignTotals.missed().all()) {
      throw CommandFailedException.usage("none of the faults in --faults was injected, so these"
          + " runs say nothing about them. Follow the warnings above, or give --faults none");
    }
    return failing == null ? ExitCodes.DONE : ExitCodes.FAILED;
  }

  private void printTotals(CampaignTotals campaignTotals, FailureReport story, Path drawn) {
    PrintWriter out = spec.commandLine().getOut();
    if (drawn != null) {
      out.println("diagram: " + drawn);
      out.println();
    }
    if (json) {
      withStory(campaignTotals.json(), story).put("warnings", warnings)
          .put("diagram", drawn == null ? null : drawn.toString()).print(out);
    } else {
      campaignTotals.printFailing(out);
      campaignTotals.printTable(out);
    }
    out.flush();
  }

  /**
   * Draws the smallest failing run; without a failure the first run, if that is wanted. A part is
   * one of the original run, because the same things happen at other times in the smallest one.
   */
  private Path draw(CampaignTotals campaignTotals, FailureReport story) {
    if (story != null && story.shrunk() != null && !diagram.isPart()) {
      Simulation smallest =
          campaignTotals.firstFailing().simulation().scenario(story.shrunk().scenario());
      return diagram.write(smallest, story.shrunk().report());
    }
    FinishedRun run = story == null ? campaignTotals.first() : campaignTotals.firstFailing();
    return run == null || story == null && !diagram.wanted() ? null
        : diagram.write(run.simulation(), run.report());
  }

  private static JsonLine withStory(JsonLine line, FailureReport story) {
    return story == null ? line : line
        .put("replay", story.replay())
        .put("shrunkReplay", story.shrunkReplay())
        .put("history", story.history());
  }
}
