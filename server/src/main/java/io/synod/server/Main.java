package io.synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.synod.server.backup.BackupCommand;
import io.synod.server.backup.RestoreCommand;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.Tool;
import io.synod.server.command.CheckConfigCommand;
import io.synod.server.command.ConfigCommand;
import io.synod.server.command.ExplainCommand;
import io.synod.server.command.LogCommand;
import io.synod.server.command.ServerCommand;
import io.synod.server.command.SnapshotCommand;
import io.synod.server.command.StatusCommand;
import io.synod.server.command.VariantsCommand;
import io.synod.server.diskserver.DiskServerCommand;
import io.synod.server.keys.KeysCommand;
import io.synod.server.members.LeaderCommand;
import io.synod.server.members.LimitsCommand;
import io.synod.server.members.MembersCommand;
import java.io.PrintWriter;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The {@code synod} command line. */
@Command(name = "synod", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Consensus for the JVM: a replicated state machine, assembled by configuration.",
    subcommands = {
      ServerCommand.class, DiskServerCommand.class, CheckConfigCommand.class,
      ConfigCommand.class, VariantsCommand.class, ExplainCommand.class, StatusCommand.class,
      MembersCommand.class, LeaderCommand.class, LimitsCommand.class,
      SnapshotCommand.class, BackupCommand.class, RestoreCommand.class, KeysCommand.class,
      LogCommand.class, AutoComplete.GenerateCompletion.class},
    footer = {"", "Add --help to a command for its options and an example.",
      "Exit codes: 0 success, 1 failure or a violation found, 2 wrong usage or configuration."})
public final class Main implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  /** Runs a command and ends the process with the command's exit code. */
  public static void main(String[] args) {
    int code = ServerCommand.of(args).map(Main::run).orElseGet(() -> commandLine().execute(args));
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
    if (e instanceof CommandFailedException failed) {
      err.println("synod: " + failed.getMessage());
      return failed.exitCode();
    }
    err.println("synod: " + command + " failed unexpectedly");
    e.printStackTrace(err);
    return ExitCodes.FAILED;
  }

  /** Gives every command the option --version. */
  private static void tellVersion(CommandLine line) {
    String release = Main.class.getPackage().getImplementationVersion();
    line.getCommandSpec().version(
        "synod " + (release == null ? "(not packaged)" : release),
        "Java " + System.getProperty("java.vm.version"));
    line.getSubcommands().values().forEach(Main::tellVersion);
  }

  /**
   * The command line, with the commands of all jars on the class path. It reports each error as one
   * sentence on stderr.
   */
  public static CommandLine commandLine() {
    CommandLine line = new CommandLine(new Main());
    ServiceLoader.load(Tool.class).forEach(line::addSubcommand);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    tellVersion(line);
    HelpText.install(line);
    line.getSubcommands().get("generate-completion").getCommandSpec().usageMessage()
        .footer("", "Example: synod generate-completion > /etc/bash_completion.d/synod");
    line.setParameterExceptionHandler((e, args) -> {
      CommandLine at = e.getCommandLine();
      at.getErr().println("synod: " + e.getMessage() + "; see "
          + at.getCommandSpec().qualifiedName() + " --help");
      return ExitCodes.USAGE;
    });
    line.setExecutionExceptionHandler((e, at, parsed) ->
        failed(at.getCommandSpec().qualifiedName(), e, at.getErr()));
    return line;
  }

  @Override
  public Integer call() {
    spec.commandLine().getErr().println("synod: no command given; see synod --help");
    spec.commandLine().usage(spec.commandLine().getErr());
    return ExitCodes.USAGE;
  }
}
