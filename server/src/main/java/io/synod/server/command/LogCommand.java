package io.synod.server.command;

import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.storage.StorageException;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Table;
import io.synod.storage.file.JournalInspector;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod log verify|dump}: reads the files of a node that is not running. */
@Command(name = "log", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Reads the files of a node that is not running, and does not change them.",
    footer = {"", "Example: synod log verify data/n1"})
public final class LogCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() {
    throw CommandFailedException.usage("log needs a subcommand, verify or dump; see synod log"
        + " --help");
  }

  @Command(name = "verify", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Checks every checksum of the journal and the snapshots.",
        "Exit code 1 if something is damaged or a file is missing."},
      footer = {"", "Example: synod log verify data/n1 --json"})
  int verify(
      @Parameters(paramLabel = "DIR", description = "a node's data directory") Path directory,
      @Option(names = "--json", description = "prints one JSON object as the last line")
      boolean json) {
    return inspect(directory, json, false);
  }

  @Command(name = "dump", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Checks the files like verify, and prints every record.",
      footer = {"", "Example: synod log dump data/n1"})
  int dump(
      @Parameters(paramLabel = "DIR", description = "a node's data directory") Path directory,
      @Option(names = "--json", description = "prints one JSON object as the last line")
      boolean json) {
    return inspect(directory, json, true);
  }

  private int inspect(Path directory, boolean json, boolean print) {
    JournalInspector.Report report;
    try {
      report = JournalInspector.inspect(directory, others(), new RecordPrinter(
          spec.commandLine().getOut(), spec.commandLine().getErr(), print));
    } catch (StorageException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
    PrintWriter out = spec.commandLine().getOut();
    String first = report.firstDamaged().map(LogCommand::where).orElse(null);
    if (json) {
      new JsonLine().put("records", report.records()).put("damaged", report.damaged())
          .put("firstDamaged", first).put("snapshots", report.snapshots())
          .put("tornTail", report.tornTail()).put("node", report.identity().node().name())
          .put("cluster", report.identity().cluster()).print(out);
    } else {
      new Table("node", "records", "snapshots", "damaged", "torn tail", "first damaged")
          .row(report.identity().node(), report.records(), report.snapshots(), report.damaged(),
              report.tornTail() ? "yes" : "no", first).print(out);
    }
    return report.damaged() == 0 ? ExitCodes.DONE : ExitCodes.FAILED;
  }

  /** The inspectors of storage plugins whose journals are not segment files. */
  private static List<JournalInspector.OtherJournal> others() {
    return InstalledPlugins.find(LogCommand.class.getClassLoader()).usable().stream()
        .filter(JournalInspector.OtherJournal.class::isInstance)
        .map(JournalInspector.OtherJournal.class::cast).toList();
  }

  /** A description that comes from an exception of the storage already begins with the place. */
  static String where(JournalInspector.Damaged place) {
    return place.what().startsWith(place.file().toString()) ? place.what()
        : place.file() + " at offset " + place.offset() + ": " + place.what();
  }
}
