package io.synod.tools.demo;

import io.synod.api.plugin.Slot;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.Tool;
import io.synod.commands.node.OptionValues;
import io.synod.commands.node.VariantPlugins;
import io.synod.runtime.config.Variant;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.report.Report;
import io.synod.tools.scenario.NumberOption;
import io.synod.tools.scenario.Run;
import io.synod.tools.scenario.ScenarioRunner;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code synod demo}. Runs on the command line's thread and blocks it until the demo ends. */
@Command(name = "demo", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Runs a whole cluster in this process, kills its leader, and checks every answer.",
      "The nodes use real sockets and real files in a new directory. Clients increment and read",
      "counters. The command kills the leader and restarts it from its files, then replaces the",
      "leader by a node that starts empty, while clients continue. At the end it compares the",
      "acknowledged increments with the state of every member, and checks the whole history for",
      "linearizability.",
      "Under --variant abd there is no leader: clients read and write registers, a node is killed",
      "and restarted, then all of them; every history is checked for linearizability.",
      "With --variant cheap-paxos --witness s3 there are two nodes and a bucket: the leader is",
      "killed and restarted, and the requests to the bucket are counted.",
      "With --groups, five hosts run that many groups with two replicas each. One host is killed",
      "and its replicas are rebuilt; then another is drained.",
      ""},
    footer = {
      "",
      "failoverMillis is the time from the kill of the leader to the first answer, from a new",
      "leader, to an increment that was submitted after the kill. reconfigurationMillis is the",
      "time from the request to replace the member until the old member may be stopped, including",
      "the transfer of the state. worstStallMillis is the longest time without any answer during",
      "the replacement, stallBeforeMillis the same in an equally long time before it.",
      "With --witness or --variant abd no member is replaced: reconfigurationMillis is null, and",
      "worstStallMillis is measured while the killed node is away. Under abd, acknowledged counts",
      "the writes; failoverMillis, lost and duplicated are null.",
      "With --groups, replacementMillis and drainMillis last until all replicas have left those",
      "two hosts, slowestMillis is the longest wait for an answer, and failoverMillis is null.",
      "Exit code 0: nothing lost, nothing duplicated, linearizable, replicas agree, member",
      "replaced; 1: otherwise.",
      "",
      "Example: synod demo --seconds 20 --clients 32 --json"})
public final class DemoCommand implements Tool {
  private static final int MAX_CLIENTS = 1_024;
  private static final int LEAST_SECONDS = 3;
  private static final int MAX_GROUPS = 1_000;

  @Option(names = "--variant", paramLabel = "NAME", defaultValue = "multi-paxos",
      description = OptionValues.VARIANT_HELP + " (default: ${DEFAULT-VALUE})")
  private String variant;

  @Mixin
  private final NumberOption nodes = NumberOption.nodes(1);

  @Option(names = "--groups", paramLabel = "N",
      description = "runs hosts with 1 to 1000 groups, of vertical-paxos unless --variant is given")
  private Integer groups;

  @Mixin
  private final NumberOption seconds = NumberOption.seconds(10, "how long clients run, at least 3")
      .range(LEAST_SECONDS, NumberOption.MAX_SECONDS);

  @Mixin
  private final NumberOption clients =
      new NumberOption("--clients", "N", 16, "number of clients, 1 to 1024").range(1, MAX_CLIENTS);

  @Option(names = "--storage", paramLabel = "NAME",
      description = "storage plugin, such as file or memory (default: the variant's)")
  private String storage;

  @Option(names = "--transport", paramLabel = "NAME",
      description = "transport plugin, netty or local (default: netty)")
  private String transport;

  @Option(names = "--witness", paramLabel = "s3|disk", description = "with --variant cheap-paxos:"
      + " two nodes, and a bucket or directory that votes while one of them is down")
  private String witness;

  @Option(names = "--keep", paramLabel = "DIR",
      description = "directory in which the files and the recorded history are kept")
  private Path keep;

  @Mixin
  private final ScenarioRunner runner = new ScenarioRunner();

  @Spec
  private CommandSpec spec;

  private final NodeStarter starter;

  /** Uses real nodes. */
  public DemoCommand() {
    this(new SynodStarter());
  }

  DemoCommand(NodeStarter starter) {
    this.starter = starter;
  }

  @Override
  public Integer call() throws Exception {
    Variant chosen = groups == null ? OptionValues.variant(variant) : variantOfGroups();
    OptionValues.checkPlugin("--storage", Slot.STORAGE, storage);
    OptionValues.checkPlugin("--transport", Slot.TRANSPORT, transport);
    checkWitness(chosen);
    Path directory = directory();
    int size = groups != null ? HostsDemo.HOSTS : witness == null ? nodes.get() : WitnessDemo.NODES;
    DemoPlan plan = new DemoPlan(chosen, size, seconds.get(), clients.get(), storage, transport,
        directory, witness, groups == null ? 0 : groups);
    DemoReport played;
    try (Run run = runner.open(directory)) {
      played = play(run, plan);
    } catch (RuntimeException e) {
      discard(directory);
      throw e;
    }
    Report report = played.finish();
    if (keep != null || !report.passed()) {
      played.writeHistory(directory.resolve("history.jsonl"));
      runner.err().println("the nodes' files and the recorded history are in " + directory);
      runner.err().flush();
    } else {
      discard(directory);
    }
    return runner.write(report);
  }

  private DemoReport play(Run run, DemoPlan plan) throws Exception {
    if (witness != null) {
      return new WitnessDemo(run, plan).play();
    } else if (groups != null) {
      try {
        return new HostsDemo(run, plan).play();
      } catch (IllegalStateException e) { // the hosts have refused a request, or not answered
        throw CommandFailedException.failed(e.getMessage(), e);
      }
    }
    return plan.variant().keepsRegisters() ? new AbdDemo(run, plan).play()
        : new NodesDemo(run, plan, starter).play();
  }

  private Variant variantOfGroups() {
    NumberOption.check("--groups", groups, 1, MAX_GROUPS);
    ParseResult given = spec.commandLine().getParseResult();
    if (given.hasMatchedOption("--nodes") || witness != null) {
      throw CommandFailedException.usage("--groups: not possible with --nodes or --witness");
    }
    Variant chosen =
        OptionValues.variant(given.hasMatchedOption("--variant") ? variant : "vertical-paxos");
    if (chosen.keepsRegisters() || chosen.passive().isPresent()
        || VariantPlugins.of(chosen).expectsAuxiliaries()) {
      throw CommandFailedException.usage("--groups needs a variant whose members all have the"
          + " state, such as vertical-paxos or multi-paxos");
    }
    return chosen;
  }

  private void checkWitness(Variant chosen) {
    if (witness == null) {
      return;
    }
    if (!VariantPlugins.of(chosen).expectsAuxiliaries()) {
      throw CommandFailedException.usage("--witness needs --variant cheap-paxos");
    }
    if (!List.of(DemoWitness.S3, DemoWitness.DISK).contains(witness)) {
      throw CommandFailedException.usage("--witness " + witness + ": expected s3 or disk");
    }
  }

  private Path directory() throws IOException {
    if (keep == null) {
      return Files.createTempDirectory("synod-demo-");
    }
    Directories.create("--keep", keep);
    try (Stream<Path> files = Files.list(keep)) {
      if (files.findAny().isPresent()) {
        throw CommandFailedException.usage("--keep " + keep
            + ": the directory is not empty; choose an empty or a new one, so that files of"
            + " different runs are not mixed");
      }
    }
    return keep;
  }

  /** A failure to delete files does not change the result. */
  private void discard(Path directory) {
    if (keep != null) {
      return;
    }
    try {
      Directories.delete(directory);
    } catch (IOException e) {
      PrintWriter err = spec.commandLine().getErr();
      err.println("cannot delete " + directory + ": " + IoErrors.reason(e));
      err.flush();
    }
  }
}
