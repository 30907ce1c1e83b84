package io.synod.tools.torture;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.commands.cli.Tool;
import io.synod.commands.node.ClusterLayout;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.site.SiteLayout;
import io.synod.commands.site.SiteOptions;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Variant;
import io.synod.server.ServerSettings;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.network.NamespaceNetwork;
import io.synod.tools.network.Network;
import io.synod.tools.network.ProxyNetwork;
import io.synod.tools.report.Numbers;
import io.synod.tools.torture.cluster.Helper;
import io.synod.tools.torture.cluster.RecoveryTimeout;
import io.synod.tools.torture.cluster.Sandbox;
import io.synod.tools.torture.cluster.Subject;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturePlan;
import io.synod.tools.torture.fault.FaultChoice;
import io.synod.tools.torture.machine.MachineServer;
import io.synod.tools.torture.report.HtmlReport;
import io.synod.tools.torture.report.Timeline;
import io.synod.tools.torture.report.TortureResult;
import io.synod.tools.torture.workload.CheckResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod torture}. Blocks the thread of the command line until the end. */
@Command(name = "torture", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Injects faults into real server processes, and checks every answer.",
      "Clients use the Redis protocol and the Java client. After each fault the",
      "service must be healthy again. At the end, all answers together must be",
      "linearizable, every acknowledged change must be there once, and all replicas",
      "must be equal. docs/fault-tests.md lists the faults.",
      ""},
    footer = {"",
      "Run it as root to use all faults. Each node then gets its own network and disk, which",
      "are removed at the end. For other users, a proxy in front of each node causes the network",
      "faults.",
      "Exit code 0: no finding; 1: findings; 2: wrong usage.",
      "",
      "Example: synod torture --minutes 5 --faults kill,partition,power-failure"})
public final class TortureCommand implements Tool {
  private static final int MAX_NODES = 9;
  private static final int MAX_CLIENTS = 256;
  private static final int DAY_MINUTES = 1_440;
  private static final int MINUTE_MILLIS = 60_000;
  private static final int MAX_TIMEOUT = 86_400;
  private static final int MAX_SEEDS = 1_000_000;

  @Option(names = "--variant", paramLabel = "NAME", split = ",", defaultValue = Variant.DEFAULT,
      description = "Paxos variants, separated by commas, see 'synod variants'; 'witness':"
          + " cheap-paxos with two nodes and a witness; 'all': one after the other, and other"
          + " storages and transports (default: ${DEFAULT-VALUE})")
  private List<String> variants;

  @Option(names = "--witness", paramLabel = "s3|disk",
      description = "for --variant witness: a bucket or a disk server (default: s3)")
  private String witness;

  @Option(names = "--nodes", paramLabel = "N",
      description = "members; one more server replaces them from time to time"
          + " (default: 2 for witness and vertical-paxos, otherwise 3)")
  private Integer nodes;

  @Mixin
  private SiteOptions sites;

  @Option(names = "--hosts", paramLabel = "N",
      description = "tests 3 to 9 hosts with 8 shards of the variant (-D synod.kv.shards), while"
          + " an operator moves replicas and drains hosts")
  private Integer hosts;

  @Option(names = "--minutes", paramLabel = "M", defaultValue = "0",
      description = "how long faults are injected, in total for all variants"
          + " (default: until each fault was injected once)")
  private double minutes;

  @Option(names = "--clients", paramLabel = "N", defaultValue = "8",
      description = "number of clients (default: ${DEFAULT-VALUE})")
  private int clients;

  @Option(names = "--faults", paramLabel = "NAME", split = ",",
      description = "faults, separated by commas (default: all that are possible here)")
  private List<String> faults = List.of();

  @Option(names = "--recovery-timeout", paramLabel = "S",
      defaultValue = "" + RecoveryTimeout.USUAL_SECONDS,
      description = "seconds after a fault in which the service must be healthy again;"
          + " more on a machine on which servers start slowly (default: ${DEFAULT-VALUE})")
  private int timeLimit;

  @Option(names = "--allow-slow",
      description = "findings about speed, such as a slow recovery, do not change the exit code;"
          + " a test that could check no change fails")
  private boolean allowSlow;

  @Option(names = "--seed", paramLabel = "N",
      description = "determines the order and the victims of faults, but not their timing; each"
          + " further variant has the next seed (default: a random one)")
  private Long seed;

  @Option(names = "-D", paramLabel = "key=value",
      description = "a configuration key for all servers, such as synod.storage=rocksdb;"
          + " may be repeated")
  private Map<String, String> keys = new LinkedHashMap<>();

  @Option(names = "--machine", paramLabel = "CLASS",
      description = "a TestedMachine in a jar in plugins/: tests your own state machine instead of"
          + " the key-value service")
  private String machine;

  @Option(names = "--upgrade-from", paramLabel = "CLASSPATH",
      description = "an earlier release, such as '/opt/synod-0.1/lib/*': all servers start with it,"
          + " and get this release one after the other, with faults before and after each")
  private String earlier;

  @Option(names = "--report", paramLabel = "FILE", defaultValue = "torture.html",
      description = "the report (default: ${DEFAULT-VALUE})")
  private Path report;

  @Option(names = "--keep", paramLabel = "DIR",
      description = "directory in which the nodes' files, their logs and the history are kept")
  private Path keep;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    range("--clients", clients, 1, MAX_CLIENTS);
    range("--minutes", minutes, 0, DAY_MINUTES);
    range("--recovery-timeout", timeLimit, 1, MAX_TIMEOUT);
    boolean inside = Sandbox.isInside();
    Optional<String> obstacle = inside ? Optional.empty() : Sandbox.obstacle();
    boolean sandbox = obstacle.isEmpty();
    if (machine != null) {
      MachineServer.load(machine);
      if (earlier != null) {
        throw CommandFailedException.usage("--upgrade-from: not possible with --machine");
      }
    }
    List<TorturePlan> plans = plans();
    List<FaultChoice> choices =
        plans.stream().map(plan -> choose(plan, obstacle)).toList();
    if (sandbox && !inside) {
      return Sandbox.run(spec.commandLine().getParent().getParseResult().originalArgs());
    }
    PrintWriter out = json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    NodeLogs.errorsOnly(); // of the master, which runs in this process
    List<TortureResult> results = new ArrayList<>();
    for (int i = 0; i < plans.size(); i++) {
      results.add(run(plans.get(i), choices.get(i), sandbox, out));
      HtmlReport.write(report, results);
    }
    print(out, results);
    return results.stream().allMatch(this::passes) ? ExitCodes.DONE : ExitCodes.FAILED;
  }

  private boolean passes(TortureResult result) {
    return allowSlow ? result.goodButForSpeed() : result.good();
  }

  private static void range(String option, double value, int least, int most) {
    if (value < least || value > most) {
      throw CommandFailedException.usage(
          option + " " + value + ": expected a number from " + least + " to " + most);
    }
  }

  private FaultChoice choose(TorturePlan plan, Optional<String> noDisks) {
    Subject subject = plan.subject();
    FaultChoice choice = FaultChoice.of(faults, plan, noDisks);
    if (subject.keysOfVariant().isEmpty() || subject.witness().isPresent() || hosts != null) {
      return choice;
    }
    NodeConfig config = ConfigurationLoader.checked(
        new ClusterLayout(subject.variant(), plan.nodes(), plan.sites()), subject.keys(),
        spec.commandLine().getErr());
    return CompositionProperties.of(config).tolerates() > 0 ? choice
        : choice.withoutLossOfVotes(subject);
  }

  private List<TorturePlan> plans() {
    SiteLayout layout = sites.layout(spec, MAX_NODES);
    if (!layout.isEmpty()) {
      if (hosts != null || earlier != null) {
        throw CommandFailedException.usage("--sites: not possible with --hosts or --upgrade-from");
      }
      nodes = layout.sites().size();
    }
    List<Subject> subjects = subjects();
    Duration time = Duration.ofMillis(Math.round(minutes * MINUTE_MILLIS / subjects.size()));
    long first = seed == null ? new Random().nextInt(MAX_SEEDS) : seed;
    return IntStream.range(0, subjects.size()).mapToObj(i -> new TorturePlan(
        subjects.get(i), nodes(subjects.get(i)), clients, time,
        new RecoveryTimeout(Duration.ofSeconds(timeLimit)), first + i,
        Optional.ofNullable(earlier), layout)).toList();
  }

  private List<Subject> subjects() {
    String kind = witness == null ? Helper.S3 : witness;
    if (!List.of(Helper.S3, Helper.DISK).contains(kind)) {
      throw CommandFailedException.usage("--witness " + kind + ": expected s3 or disk");
    }
    List<Subject> subjects = Subject.named(variants, keys, Optional.ofNullable(machine), kind);
    if (witness != null && subjects.stream().allMatch(subject -> subject.witness().isEmpty())) {
      throw CommandFailedException.usage("--witness needs --variant " + Subject.WITNESS);
    }
    if (hosts == null && keys.containsKey(ServerSettings.KV_SHARDS.key())) {
      throw CommandFailedException.usage("-D " + ServerSettings.KV_SHARDS.key() + " needs --hosts");
    }
    return hosts == null ? subjects : asHosts(subjects);
  }

  /** Of all variants, those that are not possible are left out. */
  private List<Subject> asHosts(List<Subject> subjects) {
    range("--hosts", hosts, TortureCluster.FOUNDING_HOSTS, MAX_NODES);
    if (nodes != null || machine != null || earlier != null) {
      throw CommandFailedException.usage(
          "--hosts: not possible with --nodes, --machine or --upgrade-from");
    }
    List<Subject> possible = subjects.stream().flatMap(one -> one.asHosts().stream()).toList();
    if (possible.isEmpty() || possible.size() < subjects.size() && !variants.contains("all")) {
      throw CommandFailedException.usage("--hosts needs variants that keep their votes on the"
          + " disks of the hosts, such as multi-paxos or vertical-paxos");
    }
    return possible;
  }

  private int nodes(Subject subject) {
    if (hosts != null) {
      return hosts - 1;
    }
    int wanted = nodes == null ? subject.leastNodes() : nodes;
    range("--nodes", wanted, subject.leastNodes(), MAX_NODES);
    return wanted;
  }

  private TortureResult run(TorturePlan plan, FaultChoice choice, boolean sandbox, PrintWriter out)
      throws IOException, InterruptedException {
    out.println("\n" + plan.subject().name() + ", seed " + plan.seed());
    choice.impossible().forEach(reason -> out.println("without " + reason));
    Path directory = Directories.temporary("--keep", keep, "synod-torture-");
    Timeline timeline = new Timeline(line -> {
      out.println(line);
      out.flush();
    });
    int servers = plan.nodes() + 1;
    Optional<CheckResult> check;
    try (Network network = network(servers, plan.sites(), sandbox);
        TortureCluster cluster = new TortureCluster(plan, network, directory, sandbox)) {
      check = new TortureRun(plan, cluster, network, timeline)
          .run(choice);
    }
    TortureResult result =
        new TortureResult(plan.subject().name(), choice.names(), timeline, check);
    if (keep == null && result.good()) {
      Directories.delete(directory);
    } else {
      out.println("the files of the nodes, their logs and the history: " + directory);
    }
    return result;
  }

  /** Not every kernel can delay packets, so proxies add the round trips. */
  private static Network network(int servers, SiteLayout sites, boolean sandbox) {
    if (sandbox && sites.distances().isEmpty()) {
      return new NamespaceNetwork(servers);
    } else if (sandbox) {
      NamespaceNetwork.startLoopback();
    }
    return new ProxyNetwork(servers, sites);
  }

  private void print(PrintWriter out, List<TortureResult> results) {
    Table table = new Table("test", "faults", "acknowledged", "lost", "twice", "linearizable",
        "recovery", "findings");
    for (TortureResult result : results) {
      table.row(result.name(), result.timeline().faults().size(),
          Numbers.whole(result.acknowledged()), result.lost(), result.duplicated(),
          result.linearizable().map(good -> good ? "yes" : "NO").orElse("undecided"),
          String.format(Locale.ROOT, "%.0f s", result.longestRecovery()),
          result.timeline().findings().size());
    }
    out.println();
    table.print(out);
    results.forEach(result -> result.timeline().findings().forEach(
        finding -> out.println("\nFINDING: " + result.name() + ": " + finding)));
    results.stream().filter(result -> result.acknowledged() == 0).forEach(
        result -> out.println("\nNOT CHECKED: " + result.name() + ": no acknowledged change"));
    out.println("\nreport: " + report.toAbsolutePath());
    out.flush();
    if (json) {
      json(results).print(spec.commandLine().getOut());
    }
  }

  /** Null if it is not known for all tests, and false for none. */
  private static Boolean linearizable(List<TortureResult> results) {
    List<Optional<Boolean>> verdicts = results.stream().map(TortureResult::linearizable).toList();
    return verdicts.contains(Optional.of(false)) ? Boolean.FALSE
        : verdicts.contains(Optional.<Boolean>empty()) ? null : Boolean.TRUE;
  }

  private static JsonLine json(List<TortureResult> results) {
    return new JsonLine()
        .put("operations", results.stream().mapToLong(TortureResult::operations).sum())
        .put("linearizable", linearizable(results))
        .put("lost", results.stream().mapToLong(TortureResult::lost).sum())
        .put("duplicated", results.stream().mapToLong(TortureResult::duplicated).sum())
        .put("longestGapMillis",
            results.stream().mapToLong(TortureResult::longestGapMillis).max().orElse(0))
        .put("findings", results.stream()
            .flatMap(result -> result.timeline().findings().stream()).toList());
  }
}
