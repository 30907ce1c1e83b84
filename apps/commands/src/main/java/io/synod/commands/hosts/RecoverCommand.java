package io.synod.commands.hosts;

import io.synod.commands.application.ApplicationHosts;
import io.synod.commands.application.DefaultApplication;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.Progress;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.MachineOption;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.host.StoppedHosts;
import io.synod.runtime.host.SurvivingGroup;
import io.synod.runtime.host.backup.Blocking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod hosts recover} and {@code synod groups recover}: for a quorum that is lost. */
abstract class RecoverCommand implements Callable<Integer> {
  private static final String DIRECTORIES = "the data directories of the stopped hosts, or copies";

  private final DefaultApplication application = DefaultApplication.installed();
  final ApplicationHosts own = application.hosts();

  @Spec
  private CommandSpec spec;

  @Option(names = "--config", required = true, paramLabel = "FILE",
      description = "the old configuration file of any of the hosts")
  private Path config;

  @Option(names = "-D", paramLabel = "key=value",
      description = "overrides a key of the file; may be repeated")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Option(names = "--to", required = true, paramLabel = "DIR",
      description = "the directory of the backup, which must not exist")
  Path to;

  @Mixin
  private MachineOption machine;

  @Option(names = "--accept-data-loss", description = "writes the backup")
  private boolean accepted;

  abstract List<Path> directories();

  abstract List<String> groups(StoppedHosts hosts);

  /** Returns warnings. */
  abstract List<String> beforeBackup(StoppedHosts hosts);

  abstract String nextSteps(StoppedHosts hosts);

  @Command(name = "recover", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Saves all groups from the directories of stopped hosts, for a new cluster.",
        "Only for a placement service that has lost its quorum FOREVER. Name all directories that"
            + " are left.",
        "No host starts with them afterwards. Without --accept-data-loss, the command only shows",
        "what each group may lose. See 'Lost placement service' in docs/host-repair.md."},
      footer = {"", "Example: synod hosts recover --config h3.properties --to rescue data/h3"})
  static final class OfHosts extends RecoverCommand {
    @Parameters(arity = "1..*", paramLabel = "DATA", description = DIRECTORIES)
    private List<Path> directories;

    @Override
    List<Path> directories() {
      return directories;
    }

    @Override
    List<String> groups(StoppedHosts hosts) {
      return hosts.groups();
    }

    /** In this order, no interruption leaves a backup beside hosts that can take more writes. */
    @Override
    List<String> beforeBackup(StoppedHosts hosts) {
      return hosts.retire();
    }

    @Override
    String nextSteps(StoppedHosts hosts) {
      return "No host starts with a directory that has the file 'retired'. If you have used copies,"
          + " create it in the originals, too. "
          + "Start all hosts with empty directories, another synod.cluster than '"
          + hosts.cluster() + "', synod.bootstrap = true"
          + (hosts.labels(own.label()).isEmpty()
              ? "" : " and " + own.restoring().key() + " = true")
          + ". Then run 'synod restore --server HOST:PORT " + to + "'.";
    }
  }

  @Command(name = "recover", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Saves groups without a quorum from the directories of stopped hosts.",
        "Only for a quorum that is lost FOREVER. Name all directories that still have a replica.",
        "They are not changed. Without --accept-data-loss, the command only shows what may be",
        "lost. See 'A group without a quorum' in docs/host-repair.md."},
      footer = {"",
        "Example: synod groups recover --config h3.properties --to rescue shard-3 data/h3"})
  static final class OfGroups extends RecoverCommand {
    @Parameters(index = "0", paramLabel = "NAMES",
        description = "the group, or several with commas between them")
    private String names;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "DATA", description = DIRECTORIES)
    private List<Path> directories;

    @Override
    List<Path> directories() {
      return directories;
    }

    @Override
    List<String> groups(StoppedHosts hosts) {
      return Stream.of(names.split(",", -1)).distinct().toList();
    }

    @Override
    List<String> beforeBackup(StoppedHosts hosts) {
      return List.of();
    }

    @Override
    String nextSteps(StoppedHosts hosts) {
      return "Start the hosts again. For each saved group, run 'synod groups delete NAME --force"
          + " --yes', and then 'synod groups restore NAME " + to.resolve("NAME.gz") + "'.";
    }
  }

  @Override
  public Integer call() {
    return machine.whileLoaded(this::run);
  }

  private int run() {
    if (Files.exists(to)) {
      throw CommandFailedException.usage(
          to + " exists. If this command has written it, restore it; or choose another --to");
    } else if (!Files.isWritable(to.toAbsolutePath().getParent())) {
      throw CommandFailedException.usage("cannot create " + to + ": choose another --to");
    }
    NodeConfig keys = machine.configuration(config, overrides);
    if (!machine.isGiven() && !own.areIn(keys.settings())) {
      throw CommandFailedException.usage(config + " has no " + own.groups().key()
          + ": give the file of a host. For a single node, use 'synod members force'. "
          + MachineOption.ADVICE);
    }
    try (StoppedHosts hosts = hostOf(keys).readStopped(directories())) {
      if (!machine.isGiven()) {
        requireShards(hosts, keys.get(own.groups()).toString());
      } else if (!hosts.labels(own.label()).isEmpty()) {
        throw CommandFailedException.usage(
            "these are " + application.name() + "s: leave out --machine");
      }
      return recover(hosts, HostConnection.of(spec));
    } catch (InvalidConfigurationException | IllegalArgumentException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    } catch (IOException e) {
      throw CommandFailedException.failed(Blocking.reason(e), e);
    }
  }

  private HostBuilder hostOf(NodeConfig keys) {
    HostBuilder builder = Synod.host().configuration(config).settings(application.settings())
        .machines(group -> machine.isGiven() ? machine.createFor(group)
            : own.machine(keys.settings(), group));
    overrides.forEach(builder::set);
    // Nothing listens, but another address would need the certificates of the application.
    return machine.isGiven() ? builder.set(RuntimeSettings.LISTEN.key(), "127.0.0.1:1") : builder;
  }

  /** With another number, each backup would name the wrong slots. */
  private void requireShards(StoppedHosts hosts, String given) {
    String key = own.groups().key();
    Set<String> known = Optional.ofNullable(hosts.constants().get(key)).map(Set::of)
        .orElseGet(() -> hosts.labels(own.label()));
    if (!known.contains(given) && !hosts.groups().isEmpty()) {
      throw CommandFailedException.usage(known.isEmpty()
          ? "these hosts have the state machines of a program: name them with --machine, or use"
              + " HostBuilder.readStopped there"
          : "these hosts do not have " + given + " shards: add -D " + key + "="
              + String.join(" or ", known));
    }
  }

  private int recover(StoppedHosts hosts, HostConnection output) throws IOException {
    try (Progress progress = output.progress()) {
      List<SurvivingGroup> groups = new ArrayList<>();
      for (String name : groups(hosts)) {
        progress.show("reading " + name);
        groups.add(hosts.read(name));
        machine.requireAllCreated();
      }
      RecoveryReport report = new RecoveryReport(groups, hosts.absent());
      Consumer<String> lines = output.lines(progress);
      lines.accept(report.text());
      if (groups.stream().noneMatch(SurvivingGroup::hasData)) {
        throw output.failure(report.fields(false), "no replica with data was found, so nothing was"
            + " written. Name the directories of other hosts, or restore a backup"
            + (machine.isGiven() ? ". If replicas cannot be read, first check --machine" : ""));
      } else if (!accepted) {
        output.print(report.fields(false),
            "Nothing was written. Repeat with --accept-data-loss to write " + to + ".");
        return ExitCodes.FAILED;
      }
      ConfigurationLoader.warn(beforeBackup(hosts), spec.commandLine().getErr());
      hosts.backupAll(groups, to, lines);
      output.print(report.fields(true), "The backup is in " + to + ". " + nextSteps(hosts));
      return ExitCodes.DONE;
    }
  }
}
