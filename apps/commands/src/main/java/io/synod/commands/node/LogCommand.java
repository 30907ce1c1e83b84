package io.synod.commands.node;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.storage.file.JournalInspector;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod log verify|dump}: reads the files of a node that is not running. */
@Command(name = "log", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Reads the files of a stopped node or host, and does not change them.",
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
  int verify(@Mixin Arguments arguments) {
    return inspect(arguments, false);
  }

  @Command(name = "dump", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Checks the files like verify, and prints every record.",
      footer = {"", "Example: synod log dump data/n1"})
  int dump(@Mixin Arguments arguments) {
    return inspect(arguments, true);
  }

  /** The arguments of both subcommands. */
  static final class Arguments {
    @Parameters(paramLabel = "DIR", description = "the data directory")
    private Path directory;

    @Option(names = "--config", paramLabel = "FILE",
        description = "the node's configuration file, for a storage plugin that needs it")
    private Path config;

    @Option(names = "-D", paramLabel = "key=value",
        description = "overrides a key of the file; may be repeated")
    private Map<String, String> overrides = new LinkedHashMap<>();

    @Option(names = "--json", description = "prints one JSON object as the last line")
    private boolean json;
  }

  private int inspect(Arguments arguments, boolean print) {
    if (arguments.config == null && !arguments.overrides.isEmpty()) {
      throw CommandFailedException.usage("-D needs --config");
    }
    Map<String, String> keys = new LinkedHashMap<>(arguments.overrides);
    // The names of cluster and node may follow from the store that is inspected.
    keys.put(RuntimeSettings.DATA.key(), arguments.directory.toAbsolutePath().toString());
    Optional<NodeConfig> configured = Optional.ofNullable(arguments.config)
        .map(file -> StorageCommand.offline(file, keys));
    StoreInspection.Report report;
    try {
      report = StoreInspection.run(arguments.directory, configured, new RecordPrinter(
          spec.commandLine().getOut(), spec.commandLine().getErr(), print));
    } catch (IOException e) {
      throw CommandFailedException.usage(IoErrors.withFile(e), e);
    }
    PrintWriter out = spec.commandLine().getOut();
    String first = report.firstDamaged().orElse(null);
    if (arguments.json) {
      new JsonLine().put("records", report.records()).put("damaged", report.damaged())
          .put("firstDamaged", first).put("snapshots", report.snapshots())
          .put("tornTail", report.tornTail()).put("node", report.node().name())
          .put("cluster", report.cluster()).print(out);
    } else {
      new Table("node", "records", "snapshots", "damaged", "torn tail", "first damaged")
          .row(report.node(), report.records(), report.snapshots(), report.damaged(),
              report.tornTail() ? "yes" : "no", first).print(out);
    }
    return report.damaged() == 0 ? ExitCodes.DONE : ExitCodes.FAILED;
  }

  /** A description that comes from an exception of the storage already begins with the place. */
  static String where(JournalInspector.Damaged place) {
    return place.what().startsWith(place.file().toString()) ? place.what()
        : place.file() + " at offset " + place.offset() + ": " + place.what();
  }
}
