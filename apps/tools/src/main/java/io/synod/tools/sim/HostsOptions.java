package io.synod.tools.sim;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.node.variant.VariantText;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.HostSimulations;
import io.synod.testkit.simulator.Scenario;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.host.HostGrowth;
import io.synod.testkit.simulator.host.HostOptions;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for runs of hosts with many groups. */
final class HostsOptions {
  /** These describe a cluster of nodes. */
  private static final List<String> ONLY_FOR_NODES = List.of("--nodes", "--election", "--config",
      "-D", "--reconfigure");

  private static final List<Integer> SIZES = List.of(3, 10, 30, 100);
  private static final int GROUPS_PER_HOST = 2;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--hosts", paramLabel = "N", description = "runs N hosts, 3 to 100, with a"
      + " placement service and many groups; --variant lists the variants of the groups")
  private Integer hosts;

  @Option(names = "--groups", paramLabel = "G",
      description = "the number of groups in these hosts (default: 4)")
  private Integer groups;

  @Option(names = "--group", paramLabel = "NAME", description = "the group that --trace and"
      + " --diagram show (default: the one that fails, or else g1)")
  private String group;

  @Option(names = "--log", description = "prints the faults of one seed, the requests of its"
      + " operator, and what its hosts log")
  private boolean log;

  @Option(names = "--growth", description = "prints the messages of 3, 10, 30 and 100 hosts, up to"
      + " N, and the commands of their placement service (default: two groups for each host)")
  private boolean growth;

  /** Whether hosts are simulated. Refuses options that do not fit that. */
  boolean given() {
    if (hosts == null && (groups != null || log && !isGiven("--mix") || growth)) {
      throw CommandFailedException.usage("--groups, --log and --growth need --hosts N");
    } else if (group != null && (hosts == null && !isGiven("--mix")
        || !isGiven("--trace") && !isGiven("--diagram"))) {
      throw CommandFailedException.usage(
          "--group needs --hosts N or --mix, and --trace or --diagram");
    } else if (log && isGiven("--seeds")) {
      throw CommandFailedException.usage("--log prints one run: give --seed instead of --seeds");
    }
    ONLY_FOR_NODES.stream().filter(option -> hosts != null && isGiven(option)).forEach(option -> {
      throw CommandFailedException.usage(option + " is for clusters of nodes: omit it, or --hosts");
    });
    return hosts != null;
  }

  private boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  boolean wantsGrowth() {
    return growth;
  }

  /** Time and load have their own defaults here. Refuses with an IllegalArgumentException. */
  Simulation simulation(Optional<String> variants, ScenarioOptions given, Alteration alteration) {
    Simulation run = simulation(
        variants, hosts, Objects.requireNonNullElse(groups, HostOptions.USUAL_GROUPS), alteration);
    run = isGiven("--state-on-disk") ? run.stateOnDisk(true) : run;
    run = isGiven("--change-variant") ? run.changeVariant(true) : run;
    run = isGiven("--operator") ? run.operator(true) : run;
    return run.scenario(given.over(run.scenario()));
  }

  private Simulation simulation(
      Optional<String> variants, int size, int number, Alteration alteration) {
    List<String> names = VariantText.list(variants.orElse(HostOptions.USUAL_VARIANTS)).stream()
        .map(name -> ConfigurationOptions.spelled(name.trim())).toList();
    return HostSimulations.of(new HostOptions(size, number, HostSimulations.variants(names),
        alteration, log(), group()));
  }

  Optional<String> group() {
    return Optional.ofNullable(group);
  }

  Optional<Consumer<String>> log() {
    return log ? Optional.of(this::print) : Optional.empty();
  }

  private void print(String line) {
    if (log) {
      spec.commandLine().getOut().println(line);
    }
  }

  /** The runs that shrink or draw the first one print nothing. */
  void endLog() {
    log = false;
  }

  /** The options for a replay of that scenario, whose nodes may be hosts. */
  String replay(Scenario scenario) {
    return hosts == null ? scenario.options()
        : "--hosts " + (scenario.nodes() == 0 ? hosts : scenario.nodes())
            + (groups == null ? "" : " --groups " + groups) + " " + scenario.nodes(0).options();
  }

  /** Refuses with an IllegalArgumentException. */
  void printGrowth(Optional<String> variants, long seed, boolean json) {
    List<HostGrowth> rows = Stream.concat(SIZES.stream().filter(size -> size < hosts),
        Stream.of(hosts)).map(size -> simulation(variants, size,
            Objects.requireNonNullElse(groups, GROUPS_PER_HOST * size), Alteration.NONE))
        .toList().stream().map(run -> HostSimulations.growth(run.seed(seed))).toList();
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("growth", rows.stream().map(HostsOptions::fields).toList()).print(out);
    } else {
      Table table = new Table("hosts", "groups", "commands to start", "idle: heartbeats/s",
          "others/s", "commands", "a host fails: heartbeats/s", "others/s", "commands");
      rows.forEach(row -> table.row(fields(row).values().toArray()));
      table.print(out);
    }
    out.flush();
  }

  private static Map<String, Object> fields(HostGrowth row) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("hosts", row.hosts());
    fields.put("groups", row.groups());
    fields.put("setupCommands", row.setup());
    put(fields, "idle", row.idle());
    put(fields, "failure", row.failure());
    return fields;
  }

  private static void put(Map<String, Object> fields, String name, HostGrowth.Phase phase) {
    fields.put(name + "HeartbeatsPerSecond", phase.heartbeats());
    fields.put(name + "OthersPerSecond", phase.others());
    fields.put(name + "Commands", phase.commands());
  }
}
