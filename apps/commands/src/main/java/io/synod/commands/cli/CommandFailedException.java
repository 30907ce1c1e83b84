package io.synod.commands.cli;

import java.util.Optional;

/**
 * Ends a command with an exit code and one sentence on stderr, without a stack trace. Commands
 * throw it on their own thread. The sentence names the wrong option, key, file or address and, if
 * it is not obvious, what to do.
 */
public final class CommandFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exitCode;
  private final String refusal;

  private CommandFailedException(int exitCode, String sentence, Throwable cause) {
    this(exitCode, sentence, cause, null);
  }

  private CommandFailedException(int exitCode, String sentence, Throwable cause, String refusal) {
    super(sentence, cause);
    this.exitCode = exitCode;
    this.refusal = refusal;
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

  /** For a request that a node has refused: exit code 1. The kind is null if it has named none. */
  public static CommandFailedException refused(String sentence, String kind) {
    return new CommandFailedException(ExitCodes.FAILED, sentence, null, kind);
  }

  /** The kind of the refusal, as the admin port names it. */
  public Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** The exit code of the process. */
  public int exitCode() {
    return exitCode;
  }
}
