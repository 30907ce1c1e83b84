package io.synod.commands.node;

import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.commands.application.ApplicationHosts;
import io.synod.commands.application.DefaultApplication;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.FailureTable;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.commands.client.AdminConnection;
import io.synod.commands.cost.Costs;
import io.synod.commands.site.RunningMembers;
import io.synod.commands.site.SiteExplanation;
import io.synod.commands.site.SiteLayout;
import io.synod.commands.site.SiteOptions;
import io.synod.node.leader.LeaderPreference;
import io.synod.quorum.Distances;
import io.synod.quorum.FailureCases;
import io.synod.reconfig.rules.SiteTolerance;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.PassiveMembers;
import io.synod.runtime.config.Variant;
import io.synod.runtime.config.cost.CommandCosts;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod explain}: shows what a configuration is made of, and its properties. */
@Command(name = "explain", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Shows the plugins, assumptions and costs of a configuration or variant.",
      "Also shows how many failures it tolerates, and how many commands and reads its nodes can"
          + " handle.",
      "For members with sites, it compares the quorums that make sense for them."},
    footer = {"", "Example: synod explain --variant cheap-paxos --nodes 5",
      "         synod explain --variant multi-paxos --speeds n1=1000,n2=500,n3=100",
      "         synod explain --sites eu=2,us=2,ap=2 --round-trips eu:us=80ms,160ms",
      "         synod explain --server 127.0.0.1:8371"})
public final class ExplainCommand implements Callable<Integer> {
  private static final int MAX_NODES = 15;
  private static final int MAX_IN_SITES = 64;
  private static final String WITH_MASTER = "vertical-paxos";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Spec
  private CommandSpec spec;

  @Parameters(arity = "0..1", paramLabel = "FILE", description = "a configuration file")
  private Path file;

  @Option(names = "--variant", paramLabel = "V",
      description = "instead of a node's file: " + OptionValues.VARIANT_HELP)
  private String variant;

  @Option(names = "--nodes", paramLabel = "N", defaultValue = "3",
      description = "number of nodes, 1 to 15 (default: 3). In cheap-paxos, fewer than half of them"
          + " are auxiliaries. disk-paxos, sql and shared-storage also get three passive"
          + " acceptors")
  private int nodes;

  @Option(names = "-D", paramLabel = "key=value", description = "overrides a key of the"
      + " configuration; may be repeated")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Option(names = "--speeds", paramLabel = "node=N", split = ",",
      description = "commands per second that each acceptor can handle; shows load and capacity")
  private Map<String, String> speeds = new LinkedHashMap<>();

  @Mixin
  private SiteOptions sites;

  @Mixin
  private AdminConnection admin;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    boolean isRunning = admin.server() != null;
    if (file == null ? variant == null && !sites.hasSites() && !isRunning
        : variant != null || sites.hasSites()) {
      throw CommandFailedException.usage(
          "give either a FILE or a --variant; --sites and --server are enough, too");
    } else if (isRunning && sites.hasSites()) {
      throw CommandFailedException.usage("--sites: a running cluster has its own; omit one");
    }
    if (nodes < 1 || nodes > MAX_NODES) {
      throw CommandFailedException.usage("--nodes " + nodes + ": expected a number from 1 to "
          + MAX_NODES);
    }
    try {
      Optional<RunningMembers> running = !isRunning ? Optional.empty()
          : Optional.of(RunningMembers.of(admin.client().get("/members", TIMEOUT)));
      NodeConfig config = file != null ? ConfigurationLoader.resolve(file, overrides) : ofVariant(
          running.filter(RunningMembers::hasMaster).isPresent() ? WITH_MASTER : Variant.DEFAULT);
      ConfigurationLoader.warn(config.warnings(), spec.commandLine().getErr());
      ApplicationHosts hosts = DefaultApplication.installed().hosts();
      if (hosts.areIn(config.settings())) {
        ConfigurationLoader.warn(List.of("this is the file of a host, so the following describes"
            + " only its placement service. For the shards, use 'synod explain --variant "
            + config.get(hosts.variant()) + "' with their replicas as --nodes"),
            spec.commandLine().getErr());
      }
      if (running.isPresent()) {
        print(config, running.get());
      } else if (config.variant().keepsRegisters()) {
        print(new AbdExplanation(config));
      } else {
        print(config, CompositionProperties.of(config), QuorumCapacity.of(config, speeds));
      }
      return ExitCodes.DONE;
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  private NodeConfig ofVariant(String usual) throws InvalidConfigurationException {
    SiteLayout layout = sites.hasSites() ? sites.layout(spec, MAX_IN_SITES) : SiteLayout.NONE;
    return ConfigurationLoader.of(
        new ClusterLayout(OptionValues.variant(variant == null ? usual : variant),
            layout.isEmpty() ? nodes : layout.sites().size(), layout), Optional.empty(), overrides);
  }

  /** {@code config} says only what the members do not show, such as the election. */
  private void print(NodeConfig config, RunningMembers running) {
    Configuration members = running.configuration();
    if (!SiteTolerance.hasSites(members)) {
      throw CommandFailedException.failed("the acceptors of that cluster have no sites. Give them"
          + " theirs with 'synod members set eu/n1@host:7371,…', or explain a node's file");
    }
    List<String> known = SiteExplanation.sitesOf(members);
    SiteExplanation choice = new SiteExplanation(CompositionProperties.rules(config), members,
        sites.distances(known).orElse(running.measured(), known));
    if (json) {
      choice.addTo(new JsonLine().put("quorum", members.quorum()))
          .print(spec.commandLine().getOut());
    } else {
      choice.print(spec.commandLine().getOut());
    }
  }

  private Optional<SiteExplanation> ofSites(NodeConfig config) {
    Configuration members = config.initialConfiguration();
    List<String> known =
        SiteTolerance.hasSites(members) ? SiteExplanation.sitesOf(members) : List.of();
    Distances distances = sites.distances(known);
    return known.isEmpty() ? Optional.empty()
        : Optional.of(new SiteExplanation(CompositionProperties.rules(config), members, distances));
  }

  private void print(AbdExplanation registers) {
    if (!speeds.isEmpty()) {
      throw CommandFailedException.usage(
          "--speeds shows the load of commands, and abd has none: omit this option");
    }
    if (json) {
      registers.json().print(spec.commandLine().getOut());
    } else {
      registers.print(spec.commandLine().getOut());
    }
  }

  private void print(
      NodeConfig config, CompositionProperties properties, Optional<QuorumCapacity> capacity) {
    PrintWriter out = spec.commandLine().getOut();
    Optional<SiteExplanation> choice = ofSites(config);
    Costs costs = Costs.of(config);
    if (json) {
      JsonLine line = line(config, properties, costs).put("rules", List.of())
          .put("smallestWriteQuorum", List.of())
          .put("load", capacity.map(load -> load.json(costs.areComputed())).orElse(null));
      choice.map(rules -> rules.addTo(line)).orElse(line).print(out);
      return;
    }
    tree(config, out);
    out.println();
    Table table = new Table("with one leader and no failures", "");
    table.row("acceptors", names(properties.acceptors()));
    if (config.initialConfiguration().quorum().contains(":")) {
      table.row("quorums", config.initialConfiguration().quorum());
    }
    if (!preferred(config).isEmpty()) {
      table.row("preferred leaders", String.join(", ", preferred(config)));
    }
    table.row("consensus mode", properties.mode().map(ConsensusMode::label).orElse(null));
    table.row("failures tolerated", properties.tolerates());
    table.row("a smallest failure that stops progress", names(properties.smallestLoss()));
    costs.command().ifPresent(command -> rows(command, table));
    costs.reads().forEach((mode, cost) -> table.row("read " + mode, cost));
    table.print(out);
    costs.note().ifPresent(out::println);
    capacity.ifPresent(load -> {
      out.println();
      load.print(out, !speeds.isEmpty(), costs.areComputed());
    });
    FailureTable.print(failures(config), "if this happens", out);
    out.println();
    printAssumptions(properties.assumptions(), out);
    choice.ifPresent(rules -> {
      out.println();
      rules.print(out);
    });
  }

  private static void rows(CommandCosts costs, Table table) {
    table.row("message delays until decided", costs.messageDelays());
    table.row("message delays until all members know it", costs.learnDelays());
    table.row("messages between nodes", costs.messages());
    if (costs.accesses() > 0) {
      table.row("accesses to passive acceptors", costs.accesses());
    }
    table.row("fsyncs one after the other", costs.forcedLogs());
  }

  static void printAssumptions(List<String> assumptions, PrintWriter out) {
    out.println("assumptions, each with what depends on it:");
    assumptions.forEach(assumption -> out.println("  " + assumption));
    out.flush();
  }

  /** Prints the layers, each above the one that it uses. */
  private static void tree(NodeConfig config, PrintWriter out) {
    out.println("replicated state machine");
    String indent = "";
    for (Slot slot : new Slot[] {
        Slot.BROADCAST, Slot.CONSENSUS, Slot.REGISTER, Slot.QUORUM}) {
      line(config, slot, indent, out);
      indent += "   ";
    }
    for (Slot slot : new Slot[] {Slot.ELECTION, Slot.RECONFIG, Slot.STORAGE, Slot.TRANSPORT}) {
      line(config, slot, "", out);
    }
  }

  static void line(NodeConfig config, Slot slot, String indent, PrintWriter out) {
    Plugin plugin = config.modules().get(slot);
    out.println(indent + "└─ " + slot.key() + " = " + plugin.name() + ": " + plugin.description());
  }

  private static List<String> preferred(NodeConfig config) {
    return LeaderPreference.names(config.settings());
  }

  private static String names(Iterable<NodeId> ids) {
    StringBuilder text = new StringBuilder();
    ids.forEach(id -> text.append(text.isEmpty() ? "" : ", ").append(id));
    return text.toString();
  }

  private static JsonLine line(
      NodeConfig config, CompositionProperties properties, Costs costs) {
    Map<String, String> modules = new LinkedHashMap<>();
    config.modules().forEach((slot, plugin) -> modules.put(slot.key(), plugin.name()));
    return new JsonLine()
        .put("variant", config.variant().name())
        .put("modules", modules)
        .put("quorum", config.initialConfiguration().quorum())
        .put("preferredLeaders", preferred(config))
        .put("acceptors", properties.acceptors().stream().map(NodeId::name).toList())
        .put("mode", properties.mode().map(ConsensusMode::label).orElse(null))
        .put("tolerates", properties.tolerates())
        .put("smallestLoss", properties.smallestLoss().stream().map(NodeId::name).toList())
        .put("costs", costs.source())
        .put("costsNote", costs.note().orElse(null))
        .put("messageDelays", costs.command().map(CommandCosts::messageDelays).orElse(null))
        .put("learnDelays", costs.command().map(CommandCosts::learnDelays).orElse(null))
        .put("messages", costs.command().map(CommandCosts::messages).orElse(null))
        .put("accesses", costs.command().map(CommandCosts::accesses).orElse(null))
        .put("forcedLogs", costs.command().map(CommandCosts::forcedLogs).orElse(null))
        .put("reads", withOldName(costs.reads()))
        .put("assumptions", properties.assumptions())
        .put("failures", failures(config));
  }

  /** Scripts may read the mode FOLLOWER, which is the same as LINEARIZABLE. */
  private static Map<String, String> withOldName(Map<String, String> reads) {
    Map<String, String> all = new LinkedHashMap<>(reads);
    all.put("FOLLOWER", reads.get("LINEARIZABLE"));
    return all;
  }

  private static List<FailureCases.FailureCase> failures(NodeConfig config) {
    Configuration initial = config.initialConfiguration();
    return FailureCases.of(CompositionProperties.rules(config).tolerance(initial).with(id -> true,
        initial.passive().stream().filter(new PassiveMembers(config)::confirmsRestart)
            .map(Member::id).toList()));
  }
}
