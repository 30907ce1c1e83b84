package io.synod.commands.cli;

/**
 * Ends a command with an exit code and one sentence on stderr, without a stack trace. Commands
 * throw it on their own thread. The sentence names the wrong option, key, file or address and, if
 * it is not obvious, what to do.
 */
public final class CommandFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exitCode;

  private CommandFailedException(int exitCode, String sentence, Throwable cause) {
    super(sentence, cause);
    this.exitCode = exitCode;
  }

  /** For wrong usage or configuration: exit code 2. */
  public static CommandFailedException usage(String sentence) {
    return new CommandFailedException(ExitCodes.USAGE, sentence, null);
  }

  /** For wrong usage or configuration that caused an exception: exit code 2. */
  public static CommandFailedException usage(String sentence, Throwable cause) {
    return new CommandFailedException(ExitCodes.USAGE, sentence, cause);
  }

  /** For a command that failed: exit code 1. */
  public static CommandFailedException failed(String sentence) {
    return new CommandFailedException(ExitCodes.FAILED, sentence, null);
  }

  /** For a command that failed with an exception: exit code 1. */
  public static CommandFailedException failed(String sentence, Throwable cause) {
    return new CommandFailedException(ExitCodes.FAILED, sentence, cause);
  }

  /** The exit code of the process. */
  public int exitCode() {
    return exitCode;
  }
}
