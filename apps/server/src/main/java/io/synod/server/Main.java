package io.synod.server;

import io.synod.commands.SynodCommand;
import io.synod.runtime.config.HeapShare;
import io.synod.server.command.ServerCommand;
import picocli.CommandLine;

/** The {@code synod} command line: the operator's commands, and {@code synod server}. */
public final class Main {
  private Main() {}

  /** Runs a command and ends the process with the command's exit code. */
  public static void main(String[] args) {
    HeapShare.own();
    int code = ServerCommand.of(args).map(server -> SynodCommand.run("synod server", server))
        .orElseGet(() -> commandLineFor(args).execute(args));
    System.out.flush();
    System.exit(code);
  }

  /** With all commands. */
  public static CommandLine commandLine() {
    return SynodCommand.commandLine(ServerCommand.class);
  }

  /** With only the command that the arguments name, which is quicker. */
  public static CommandLine commandLineFor(String... args) {
    return SynodCommand.commandLineFor(ServerCommand.class, args);
  }
}
