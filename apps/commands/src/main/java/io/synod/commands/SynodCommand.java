package io.synod.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.synod.api.model.Release;
import io.synod.commands.backup.BackupCommand;
import io.synod.commands.backup.RestoreCommand;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.CommandOutput;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Tool;
import io.synod.commands.diskserver.DiskServerCommand;
import io.synod.commands.hosts.GroupsCommand;
import io.synod.commands.hosts.HostsCommand;
import io.synod.commands.keys.KeysCommand;
import io.synod.commands.members.LeaderCommand;
import io.synod.commands.members.LimitsCommand;
import io.synod.commands.members.MembersCommand;
import io.synod.commands.members.UpgradeCommand;
import io.synod.commands.node.CheckConfigCommand;
import io.synod.commands.node.ConfigCommand;
import io.synod.commands.node.ExplainCommand;
import io.synod.commands.node.LogCommand;
import io.synod.commands.node.RebuildCommand;
import io.synod.commands.node.SnapshotCommand;
import io.synod.commands.node.StatusCommand;
import io.synod.commands.node.StorageCommand;
import io.synod.commands.node.VariantsCommand;
import io.synod.commands.node.VerifyCommand;
import io.synod.security.PlainFailure;
import io.synod.security.PlainText;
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
public final class SynodCommand implements Callable<Integer> {
  private static final List<Class<?>> COMMANDS = List.of(
      DiskServerCommand.class, CheckConfigCommand.class,
      ConfigCommand.class, VariantsCommand.class, ExplainCommand.class, StatusCommand.class,
      MembersCommand.class, LeaderCommand.class, LimitsCommand.class, UpgradeCommand.class,
      HostsCommand.class, GroupsCommand.class,
      SnapshotCommand.class, VerifyCommand.class, RebuildCommand.class,
      BackupCommand.class, RestoreCommand.class,
      KeysCommand.class, LogCommand.class, StorageCommand.class);
  private static final String UNEXPECTED = " failed unexpectedly";

  @Spec
  private CommandSpec spec;

  private SynodCommand() {}

  /** Runs a command that needs no parser, reports its failure, and returns its exit code. */
  public static int run(String name, Callable<Integer> command) {
    try {
      return command.call();
    } catch (Exception e) {
      return failed(name, e, new PrintWriter(System.err, true, UTF_8));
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
    line.getSubcommands().values().forEach(SynodCommand::tellVersion);
  }

  /**
   * The command line, with the commands of all jars on the class path. It reports each error as one
   * sentence on stderr.
   *
   * @param own the command that starts the application
   */
  public static CommandLine commandLine(Class<?> own) {
    CommandLine line = with(after(own).toList());
    CommandLine completion = new CommandLine(new AutoComplete.GenerateCompletion());
    completion.getCommandSpec().usageMessage()
        .footer("", "Example: synod generate-completion > /etc/bash_completion.d/synod");
    line.addSubcommand(completion);
    ServiceLoader.load(Tool.class).forEach(line::addSubcommand);
    return configured(line);
  }

  /** Has only the command that the arguments name, if any: reading all takes about a second. */
  public static CommandLine commandLineFor(Class<?> own, String... args) {
    Stream<Class<?>> tools =
        ServiceLoader.load(Tool.class).stream().map(ServiceLoader.Provider::type);
    return Stream.concat(after(own), tools)
        .filter(type -> args.length > 0 && type.isAnnotationPresent(Command.class)
            && type.getAnnotation(Command.class).name().equals(args[0]))
        .findFirst().map(type -> configured(with(List.of(type)))).orElseGet(() -> commandLine(own));
  }

  private static Stream<Class<?>> after(Class<?> own) {
    return Stream.concat(Stream.of(own), COMMANDS.stream());
  }

  private static CommandLine with(List<Class<?>> commands) {
    CommandLine line = new CommandLine(new SynodCommand());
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
