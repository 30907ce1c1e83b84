package io.synod.commands.members;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.commands.application.DefaultApplication;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.MachineOption;
import io.synod.node.SurvivorState;
import io.synod.replication.apply.ApplyFailedException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.backup.NewClusterFounder;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code synod members force}: the last resort when a majority is lost forever. */
@Command(name = "force", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Creates a new cluster from the files of one survivor that is not running.",
      "Only for a majority that is lost FOREVER. What the lost members had decided without the",
      "survivor is lost, even if it was acknowledged. What the survivor has only voted for counts",
      "as decided. Choose the survivor with the most data. Its old files are not changed, and the",
      "new cluster refuses old members that come back. Without --accept-data-loss, the command",
      "only shows what it would do."},
    footer = {"", "Example: synod members force --config n3.properties --cluster orders-2"
      + " --data data/n3-2"})
final class ForceNewClusterCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @ParentCommand
  private MembersCommand members;

  @Option(names = "--config", required = true, paramLabel = "FILE",
      description = "the survivor's old configuration file")
  private Path config;

  @Option(names = "-D", paramLabel = "key=value",
      description = "overrides a key of the file; may be repeated")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Option(names = "--cluster", required = true, paramLabel = "NAME",
      description = "the name of the new cluster, which must differ from the old name")
  private String cluster;

  @Option(names = "--data", required = true, paramLabel = "DIR",
      description = "the directory of the new store, which must be missing or empty")
  private Path data;

  @Mixin
  private MachineOption machine;

  @Option(names = "--accept-data-loss", description = "bootstraps the new cluster")
  private boolean accepted;

  @Override
  public Integer call() {
    return machine.whileLoaded(this::run);
  }

  private int run() {
    NodeConfig lost = machine.configuration(config, overrides);
    if (DefaultApplication.installed().hosts().areIn(lost.settings())) {
      throw CommandFailedException.failed(config + " is the file of a host: use 'synod hosts"
          + " recover' if its placement service is lost, or 'synod groups recover' for one group");
    }
    ConfigurationLoader.warn(lost.warnings(), spec.commandLine().getErr());
    StateMachine state = machine.create(lost.settings());
    try (NewClusterFounder newClusterFounder = read(lost, state)) {
      machine.requireOwnLog(state, lost);
      Map<String, String> changed = newClusterFounder.changedKeys(cluster, data);
      data = refuseUnlessStarts(lost, changed).data(); // as the node will read it, with ~ replaced
      if (!members.json()) {
        print(lost, newClusterFounder);
      }
      if (accepted) {
        newClusterFounder.found(cluster, data);
      }
      if (members.json()) {
        line(lost, newClusterFounder).print(out());
      } else {
        next(changed);
      }
      return accepted ? ExitCodes.DONE : ExitCodes.FAILED;
    } catch (StorageException e) {
      throw CommandFailedException.failed(e.getMessage(), e);
    }
  }

  private NewClusterFounder read(NodeConfig lost, StateMachine state) throws StorageException {
    try {
      return NewClusterFounder.open(lost, state);
    } catch (IllegalStateException | UncheckedIOException | ApplyFailedException e) {
      throw CommandFailedException.failed("nothing was written, because the store in " + lost.data()
          + " cannot be replayed: " + e.getMessage() + ". " + MachineOption.ADVICE, e);
    }
  }

  /** A store with which the node cannot start would not help. */
  private NodeConfig refuseUnlessStarts(NodeConfig lost, Map<String, String> changed) {
    Map<String, String> keys = new LinkedHashMap<>(overrides);
    keys.putAll(changed);
    keys.put(RuntimeSettings.NODE.key(), lost.node().name()); // only its old store may tell it
    try {
      NodeConfig founder = machine.configuration(config, keys);
      Optional<String> refusal = NewClusterFounder.refusal(founder);
      if (refusal.isPresent()) {
        throw CommandFailedException.usage(refusal.get() + ", or choose another --cluster");
      }
      return founder;
    } catch (CommandFailedException e) {
      throw CommandFailedException.usage("nothing was written, because the node could not start as"
          + " the only member of the new cluster; correct this first:\n" + e.getMessage(), e);
    }
  }

  private void print(NodeConfig lost, NewClusterFounder newClusterFounder) {
    SurvivorState.Found holds = newClusterFounder.holds();
    new Table("survivor", "of cluster", "era", "members then", "decided", "voted for only", "gaps")
        .row(lost.node(), lost.cluster(), holds.eras().active(), newClusterFounder.lost().ids(),
            holds.decided(), holds.taken(), holds.skipped())
        .print(out());
    out().println("WHAT MAY BE LOST: everything that the other members have decided after instance "
        + holds.decided() + " and that is not among the " + holds.taken()
        + " values that " + lost.node() + " has voted for.");
    out().println("The values that it has voted for now count as decided, even if no client got an"
        + " answer.");
    String before = newClusterFounder.lost().quorum();
    if (!newClusterFounder.quorum().equals(before)) {
      out().println("The new cluster begins with the quorums " + newClusterFounder.quorum()
          + ". When it has its members, run 'synod members quorum " + before + "'.");
    }
  }

  private void next(Map<String, String> changed) {
    if (!accepted) {
      out().println("Nothing was written. Repeat with --accept-data-loss to bootstrap cluster '"
          + cluster + "' in " + data + ".");
    } else {
      out().println("Cluster '" + cluster + "' was bootstrapped in " + data + ". Set in " + config
          + ", then start the node and add other members with 'members add':");
      changed.forEach((key, value) -> out().println("  " + (key + " = " + value).strip()));
    }
    out().flush();
  }

  private JsonLine line(NodeConfig lost, NewClusterFounder newClusterFounder) {
    SurvivorState.Found holds = newClusterFounder.holds();
    return new JsonLine().put("written", accepted).put("era", newClusterFounder.era())
        .put("members", List.of(lost.node().name())).put("activeMillis", null)
        .put("safeToStop", List.of()).put("cluster", cluster).put("data", data.toString())
        .put("decided", holds.decided().number()).put("taken", holds.taken())
        .put("skipped", holds.skipped()).put("last", holds.last().number());
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
