package io.synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.synod.api.model.Release;
import io.synod.runtime.config.HeapShare;
import io.synod.security.PlainFailure;
import io.synod.security.PlainText;
import io.synod.server.backup.BackupCommand;
import io.synod.server.backup.RestoreCommand;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.CommandOutput;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.IoErrors;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Tool;
import io.synod.server.command.CheckConfigCommand;
import io.synod.server.command.ConfigCommand;
import io.synod.server.command.ExplainCommand;
import io.synod.server.command.LogCommand;
import io.synod.server.command.RebuildCommand;
import io.synod.server.command.ServerCommand;
import io.synod.server.command.SnapshotCommand;
import io.synod.server.command.StatusCommand;
import io.synod.server.command.StorageCommand;
import io.synod.server.command.VariantsCommand;
import io.synod.server.command.VerifyCommand;
import io.synod.server.diskserver.DiskServerCommand;
import io.synod.server.hosts.GroupsCommand;
import io.synod.server.hosts.HostsCommand;
import io.synod.server.keys.KeysCommand;
import io.synod.server.members.LeaderCommand;
import io.synod.server.members.LimitsCommand;
import io.synod.server.members.MembersCommand;
import io.synod.server.members.UpgradeCommand;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The {@code synod} command line. */
@Command(name = "synod", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Consensus for the JVM: a replicated state machine, assembled by configuration.",
    footer = {"", "Add --help to a command for its options and an example.",
      "Exit codes: 0 success, 1 failure or a violation found, 2 wrong usage or configuration.",
      "", "Example: synod server --config examples/cluster/n1.properties",
      "         synod status --server 127.0.0.1:8371"})
public final class Main implements Callable<Integer> {
  private static final List<Class<?>> COMMANDS = List.of(
      ServerCommand.class, DiskServerCommand.class, CheckConfigCommand.class,
      ConfigCommand.class, VariantsCommand.class, ExplainCommand.class, StatusCommand.class,
      MembersCommand.class, LeaderCommand.class, LimitsCommand.class, UpgradeCommand.class,
      HostsCommand.class, GroupsCommand.class,
      SnapshotCommand.class, VerifyCommand.class, RebuildCommand.class,
      BackupCommand.class, RestoreCommand.class,
      KeysCommand.class, LogCommand.class, StorageCommand.class);
  private static final String UNEXPECTED = " failed unexpectedly";

  @Spec
  private CommandSpec spec;

  /** Runs a command and ends the process with the command's exit code. */
  public static void main(String[] args) {
    HeapShare.own();
    int code = ServerCommand.of(args).map(Main::run)
        .orElseGet(() -> commandLineFor(args).execute(args));
    System.out.flush();
    System.exit(code);
  }

  private static int run(Callable<Integer> command) {
    try {
      return command.call();
    } catch (Exception e) {
      return failed("synod server", e, new PrintWriter(System.err, true, UTF_8));
    }
  }

  private static int failed(String command, Exception e, PrintWriter err) {
    Optional<String> expected = message(e);
    expected.orElse(command + UNEXPECTED).lines()
        .forEach(line -> err.println("synod: " + PlainText.line(line)));
    if (expected.isEmpty()) {
      PlainFailure.of(e).printStackTrace(err);
    }
    return e instanceof CommandFailedException failed ? failed.exitCode() : ExitCodes.FAILED;
  }

  /** Scripts read the last line, so with --json a failed command prints an object, too. */
  private static int failed(CommandLine at, List<String> arguments, Exception e) {
    String command = at.getCommandSpec().qualifiedName();
    if (arguments.contains("--json") && !CommandOutput.hasJson(at.getOut())) {
      new JsonLine().put("error", message(e).orElse(command + UNEXPECTED)).print(at.getOut());
    }
    return failed(command, e, at.getErr());
  }

  /** One sentence for each error, each on its own line; empty if the exception shows a bug. */
  private static Optional<String> message(Exception e) {
    if (e instanceof FileSystemException) {
      return Optional.of(IoErrors.withFile(e));
    }
    return e instanceof CommandFailedException ? Optional.of(e.getMessage()) : Optional.empty();
  }

  /** Gives every command the option --version. */
  private static void tellVersion(CommandLine line) {
    Release release = Release.current();
    line.getCommandSpec().version(
        "synod " + release.version(),
        "Java " + System.getProperty("java.vm.version"),
        "commit " + release.commit());
    line.getSubcommands().values().forEach(Main::tellVersion);
  }

  /**
   * The command line, with the commands of all jars on the class path. It reports each error as one
   * sentence on stderr.
   */
  public static CommandLine commandLine() {
    CommandLine line = with(COMMANDS);
    CommandLine completion = new CommandLine(new AutoComplete.GenerateCompletion());
    completion.getCommandSpec().usageMessage()
        .footer("", "Example: synod generate-completion > /etc/bash_completion.d/synod");
    line.addSubcommand(completion);
    ServiceLoader.load(Tool.class).forEach(line::addSubcommand);
    return configured(line);
  }

  /** Has only the command that the arguments name, if any: reading all takes about a second. */
  public static CommandLine commandLineFor(String... args) {
    Stream<Class<?>> tools =
        ServiceLoader.load(Tool.class).stream().map(ServiceLoader.Provider::type);
    return Stream.concat(COMMANDS.stream(), tools)
        .filter(type -> args.length > 0 && type.isAnnotationPresent(Command.class)
            && type.getAnnotation(Command.class).name().equals(args[0]))
        .findFirst().map(type -> configured(with(List.of(type)))).orElseGet(Main::commandLine);
  }

  private static CommandLine with(List<Class<?>> commands) {
    CommandLine line = new CommandLine(new Main());
    // Only the constructor runs the model transformers of a command.
    commands.forEach(type -> line.addSubcommand(new CommandLine(type)));
    return line;
  }

  private static CommandLine configured(CommandLine line) {
    line.setCaseInsensitiveEnumValuesAllowed(true);
    tellVersion(line);
    HelpText.install(line);
    line.setExecutionStrategy(parsed -> {
      line.setOut(new CommandOutput(line.getOut())); // only now, because callers may replace it
      return new CommandLine.RunLast().execute(parsed);
    });
    line.setParameterExceptionHandler((e, args) -> {
      CommandLine at = e.getCommandLine();
      return failed(at, List.of(args), CommandFailedException.usage(
          e.getMessage() + "; see " + at.getCommandSpec().qualifiedName() + " --help", e));
    });
    line.setExecutionExceptionHandler((e, at, parsed) -> failed(at, parsed.originalArgs(), e));
    return line;
  }

  @Override
  public Integer call() {
    spec.commandLine().getErr().println("synod: no command given; see synod --help");
    spec.commandLine().usage(spec.commandLine().getErr());
    return ExitCodes.USAGE;
  }
}
