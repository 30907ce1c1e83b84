package io.synod.commands.cli;

/** The exit codes of all commands. Scripts rely on the numbers. */
public final class ExitCodes {
  /** Success. */
  public static final int DONE = 0;
  /** The command failed, or a check found a violation. */
  public static final int FAILED = 1;
  /** Wrong usage or configuration. */
  public static final int USAGE = 2;

  private ExitCodes() {}
}
