package io.synod.server.backup;

import io.synod.api.storage.StorageException;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.BackupHeader;
import io.synod.runtime.node.BackupRestorer;
import io.synod.runtime.node.backup.NoBackupException;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.IoErrors;
import io.synod.server.cli.JsonLine;
import io.synod.server.command.ConfigurationLoader;
import io.synod.server.kv.KeyValueMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod restore}: creates the first member of a new cluster from a backup. */
@Command(name = "restore", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Creates the first member of a new cluster from a backup.",
      "Writes the data to synod.data, which must be empty. In the configuration, synod.cluster",
      "must differ from the old name, and synod.members must name only this node. Then start",
      "the node; it serves the data at once. Add the other nodes with 'synod members add'."},
    footer = {"", "Example: synod restore --config n1.properties monday.gz"})
public final class RestoreCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Option(names = "--config", required = true, paramLabel = "FILE",
      description = "the configuration file of the new node")
  private Path config;

  @Option(names = "-D", paramLabel = "key=value",
      description = "overrides a key of the file; may be repeated")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Parameters(paramLabel = "BACKUP",
      description = "a file that 'synod backup' has written, or the answer of POST /backup")
  private Path backup;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    NodeConfig node = ConfigurationLoader.required(config, overrides);
    ConfigurationLoader.warn(node.warnings(), spec.commandLine().getErr());
    if (Files.isDirectory(backup)) {
      throw CommandFailedException.usage(
          "cannot read the backup " + backup + ": it is a directory");
    }
    try (InputStream in = Files.newInputStream(backup)) {
      report(node, BackupRestorer.restore(node, KeyValueMachine.of(node.settings()), in));
      return ExitCodes.DONE;
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    } catch (NoBackupException e) {
      throw CommandFailedException.usage("cannot restore " + backup + ": " + e.getMessage(), e);
    } catch (StorageException e) {
      throw CommandFailedException.failed("cannot restore " + backup + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw CommandFailedException.usage(
          "cannot read the backup " + backup + ": " + IoErrors.reason(e), e);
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
    out.println("Set synod.bootstrap = false at " + node.node() + ", so that it founds no second"
        + " cluster if it loses its disk.");
    out.flush();
  }
}
