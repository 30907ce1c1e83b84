package io.synod.commands.backup;

import io.synod.commands.application.DefaultApplication;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Progress;
import io.synod.commands.cli.Table;
import io.synod.commands.client.AdminClient;
import io.synod.commands.client.AdminConnection;
import io.synod.commands.client.GroupOption;
import io.synod.commands.client.RemoteGroups;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.files.Disk;
import io.synod.files.UserDisk;
import io.synod.runtime.host.backup.BackupFile;
import io.synod.runtime.host.backup.BackupIndex;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.backup.ClusterBackup;
import io.synod.runtime.node.BackupHeader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod backup}: copies all data of a cluster to a file. */
@Command(name = "backup", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Copies all data of a running cluster to a file.",
      "The backup contains every write that was acknowledged before the command started. The file",
      "is compressed, and only its owner can read it. 'synod restore' creates a new cluster from"
      + " it.",
      "At a host it saves all groups into a directory of that name, unless --group names one.",
        "The command fails if the node does not answer for a minute."},
    footer = {"", "Example: synod backup --server 127.0.0.1:8371 monday.gz"})
public final class BackupCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminConnection admin;

  @Mixin
  private GroupOption group;

  @Parameters(paramLabel = "FILE", description = "the file or directory, which must not exist")
  private Path file;

  @Option(names = "--force",
      description = "at a host: saves its own replica of the group, and never that of a peer")
  private boolean force;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    if (Files.exists(file)) {
      throw CommandFailedException.usage(file + " exists: choose another name");
    }
    Path part = file.resolveSibling(file.getFileName() + ".part");
    if (!group.isGiven() && Files.isDirectory(part)) { // an earlier attempt at a host has left it
      return saveAllGroups();
    }
    try {
      copy(part);
      BackupHeader header = BackupFile.check(part).header();
      new UserDisk().moveDurably(part, file);
      report(header);
      warnOfDifferences();
      return ExitCodes.DONE;
    } catch (CommandFailedException e) {
      if (RemoteGroups.areNeeded(e)) {
        return saveAllGroups();
      }
      throw e;
    } catch (IOException e) {
      throw CommandFailedException.failed("the backup from " + admin.server() + " is not complete: "
          + IoErrors.reason(e) + "; what has arrived is in " + (Files.exists(file) ? file : part),
          e);
    }
  }

  private void copy(Path part) throws IOException {
    FileChannel channel = create(part);
    try (Progress progress = Progress.onTerminal(json)) {
      String path = group.path(force ? "/backup?force=true" : "/backup");
      BackupFile.write(channel, out -> admin.client().download(path, progress.counting(out)));
    } catch (CommandFailedException e) { // the node has sent no data
      Files.deleteIfExists(part);
      throw e;
    }
  }

  private FileChannel create(Path part) {
    try {
      Files.deleteIfExists(part);
      return BackupFile.create(part);
    } catch (IOException e) {
      throw CommandFailedException.usage("cannot create " + file + ": " + IoErrors.reason(e), e);
    }
  }

  private int saveAllGroups() {
    if (force) {
      throw CommandFailedException.usage("--force saves one replica: name its group with --group");
    }
    PrintWriter out = spec.commandLine().getOut();
    BackupIndex index;
    long bytes = 0;
    try (Progress progress = Progress.onTerminal(json)) {
      index = new ClusterBackup(new RemoteGroups(admin.client(), progress), file)
          .write(progress.steps(out, json));
      for (Path saved : Disk.list(file)) {
        bytes += Files.size(saved);
      }
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    } catch (IOException e) {
      throw CommandFailedException.failed(
          "the backup from " + admin.server() + " is not complete: " + Blocking.reason(e), e);
    }
    List<String> warnings = new ArrayList<>(index.warnings());
    warnings.addAll(DefaultApplication.installed().hosts().gapsIn(index));
    int groups = index.groups().size();
    ConfigurationLoader.warn(warnings, spec.commandLine().getErr());
    warnOfDifferences();
    if (json) {
      new JsonLine().put("groups", groups).put("bytes", bytes).put("warnings", warnings)
          .print(out);
    } else {
      new Table("groups", "bytes", "directory").row(groups, bytes, file).print(out);
    }
    return ExitCodes.DONE;
  }

  private void warnOfDifferences() {
    String divergence;
    try {
      divergence = admin.client().get(group.path("/status"), AdminClient.SHOW).path("divergence")
          .asText("none");
    } catch (CommandFailedException e) {
      return; // the backup is complete
    }
    if (!divergence.equals("none")) {
      ConfigurationLoader.warn(List.of("the replicas differ, and this backup has the state of only"
          + " one, which may be wrong: see 'synod status'"), spec.commandLine().getErr());
    }
  }

  private void report(BackupHeader header) throws IOException {
    long bytes = Files.size(file);
    if (json) {
      new JsonLine().put("instance", header.last().number()).put("bytes", bytes)
          .put("cluster", header.cluster()).print(spec.commandLine().getOut());
    } else {
      new Table("cluster", "up to instance", "bytes", "file")
          .row(header.cluster(), header.last(), bytes, file).print(spec.commandLine().getOut());
    }
  }
}
