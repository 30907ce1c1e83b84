package io.synod.commands.cli;

import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The option {@code --json} of a command and its subcommands. */
public final class JsonOption {
  @Option(names = "--json", scope = ScopeType.INHERIT,
      description = "prints one JSON object as the last line")
  private boolean json;

  public boolean isSet() {
    return json;
  }
}
