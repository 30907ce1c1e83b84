package io.synod.commands.backup;

import io.synod.api.storage.StorageException;
import io.synod.commands.application.ApplicationHosts;
import io.synod.commands.application.DefaultApplication;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.MachineOption;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.BackupHeader;
import io.synod.runtime.node.BackupRestorer;
import io.synod.runtime.node.StateNotReadException;
import io.synod.runtime.node.backup.NoBackupException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod restore}: gives a new cluster the data of a backup. */
@Command(name = "restore", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Gives a new cluster the data of a backup: its first node, or running hosts.",
        "--config writes the data to synod.data, which must be empty. In the file, synod.cluster",
        "must differ from the old name, and synod.members must name only this node. Then start",
        "the node; it serves the data at once. Add the other nodes with 'synod members add'.",
        "--server restores all groups into hosts that have started with synod.kv.restore = true.",
        "They may have any number of shards, and the backup may be that of a single node. If the",
        "command is interrupted, run it again."},
    footer = {"", "Example: synod restore --config n1.properties monday.gz"})
public final class RestoreCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Option(names = "--config", paramLabel = "FILE",
      description = "the configuration file of the new node")
  private Path config;

  @Option(names = "-D", paramLabel = "key=value",
      description = "overrides a key of the file; may be repeated")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Mixin
  private MachineOption machine;

  @Mixin
  private HostsRestore hosts;

  @Parameters(paramLabel = "BACKUP",
      description = "what 'synod backup' has written, or the answer of POST /backup")
  private Path backup;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    return machine.whileLoaded(this::run);
  }

  private int run() {
    if (hosts.isWanted() ? config != null || !overrides.isEmpty() || machine.isGiven()
        : config == null) {
      throw CommandFailedException.usage("give either --config for the first node of a cluster, or"
          + " --server for running hosts, each only with its own options");
    }
    try {
      if (hosts.isWanted()) {
        hosts.run(backup, spec.commandLine(), json);
      } else {
        restoreNode();
      }
      return ExitCodes.DONE;
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    } catch (NoBackupException e) {
      throw CommandFailedException.usage("cannot restore " + backup + ": " + e.getMessage(), e);
    } catch (StorageException e) {
      throw CommandFailedException.failed("cannot restore " + backup + ": " + e.getMessage()
          + (e instanceof StateNotReadException ? ". " + MachineOption.ADVICE : ""), e);
    } catch (IOException e) {
      throw CommandFailedException.usage(
          "cannot read the backup " + backup + ": " + IoErrors.reason(e), e);
    }
  }

  private void restoreNode() throws IOException, InvalidConfigurationException {
    NodeConfig node = machine.configuration(config, overrides);
    ConfigurationLoader.warn(node.warnings(), spec.commandLine().getErr());
    ApplicationHosts own = DefaultApplication.installed().hosts();
    String intoHosts = "start the new hosts"
        + (machine.isGiven() ? "" : " with " + own.restoring().key() + " = true")
        + ", and give the admin port of one with --server instead of --config";
    if (own.areIn(node.settings())) {
      throw CommandFailedException.usage(config + " is the file of a host: " + intoHosts);
    } else if (Files.isDirectory(backup)) {
      throw CommandFailedException.usage("cannot read the backup " + backup + ": it is a directory."
          + " For the backup of all groups, " + intoHosts);
    }
    try (InputStream in = Files.newInputStream(backup)) {
      report(node, BackupRestorer.restore(node, machine.create(node.settings()), in));
    }
  }

  private void report(NodeConfig node, BackupHeader header) throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("instance", header.last().number()).put("bytes", Files.size(backup))
          .put("cluster", node.cluster()).put("data", node.data().toString()).print(out);
      return;
    }
    out.println("Cluster '" + node.cluster() + "' has the data of '" + header.cluster()
        + "' up to instance " + header.last() + ", in " + node.data() + ".");
    out.println("New fencing tokens are above those of the old cluster, if the clock of this"
        + " machine is right.");
    out.println("Start " + node.node() + ", then the other nodes with the same synod.cluster and"
        + " synod.members, and add them with 'synod members add'.");
    out.println("Set synod.bootstrap = false at " + node.node() + ", so that it bootstraps no"
        + " second cluster if it loses its disk.");
    out.flush();
  }
}
