package io.synod.server.backup;

import io.synod.files.OwnerOnlyFiles;
import io.synod.files.UserDisk;
import io.synod.runtime.node.BackupHeader;
import io.synod.server.admin.client.AdminConnection;
import io.synod.server.admin.client.GroupOption;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.IoErrors;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.server.cli.Sizes;
import io.synod.server.cli.Table;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.zip.GZIPOutputStream;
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
      "The command fails if the node does not answer for a minute."},
    footer = {"", "Example: synod backup --server 127.0.0.1:8371 monday.gz"})
public final class BackupCommand implements Callable<Integer> {
  private static final int SHOWN_EACH = 16 << 20;

  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminConnection admin;

  @Mixin
  private GroupOption group;

  @Parameters(paramLabel = "FILE", description = "the file to write, which must not exist")
  private Path file;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    if (Files.exists(file)) {
      throw CommandFailedException.usage(file + " exists: choose another name");
    }
    Path part = file.resolveSibling(file.getFileName() + ".part");
    try {
      copy(part);
      BackupHeader header = checked(part);
      new UserDisk().moveDurably(part, file);
      report(header);
      return ExitCodes.DONE;
    } catch (IOException e) {
      throw CommandFailedException.failed("the backup from " + admin.server() + " is not complete: "
          + IoErrors.reason(e) + "; what has arrived is in " + (Files.exists(file) ? file : part),
          e);
    }
  }

  private void copy(Path part) throws IOException {
    FileChannel channel = create(part);
    try (channel; Progress progress = Progress.onTerminal(json)) {
      GZIPOutputStream gzip = new GZIPOutputStream(Channels.newOutputStream(channel), 64 << 10);
      admin.client().download(group.path("/backup"), new Counted(gzip, progress));
      gzip.finish();
      channel.force(true);
    } catch (CommandFailedException e) { // the node has sent no data
      Files.deleteIfExists(part);
      throw e;
    }
  }

  private FileChannel create(Path part) {
    try {
      Files.deleteIfExists(part);
      return FileChannel.open(part, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
          OwnerOnlyFiles.file());
    } catch (IOException e) {
      throw CommandFailedException.usage("cannot create " + file + ": " + IoErrors.reason(e), e);
    }
  }

  /** Only a file that can be restored gets the name. */
  private static BackupHeader checked(Path part) throws IOException {
    try (InputStream in = Files.newInputStream(part)) {
      return BackupHeader.check(in);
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

  /** Shows how much has arrived. */
  private static final class Counted extends FilterOutputStream {
    private final Progress progress;
    private long bytes;

    Counted(OutputStream to, Progress progress) {
      super(to);
      this.progress = progress;
    }

    @Override
    public void write(byte[] from, int offset, int count) throws IOException {
      out.write(from, offset, count);
      if (bytes / SHOWN_EACH != (bytes + count) / SHOWN_EACH) {
        progress.show(Sizes.text(bytes + count));
      }
      bytes += count;
    }
  }
}
