package io.synod.commands.cli;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option {@code --watch} of commands that show a state. */
public final class Watch {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--watch", description = "repeats the output every second until interrupted")
  private boolean watch;

  /**
   * Calls {@code show} once, or every second until the process ends. After the first output, an
   * error is printed instead of the state: the node may answer again.
   */
  public void run(Runnable show) {
    show.run();
    while (watch) {
      CompletableFuture.runAsync(() -> { }, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS))
          .join();
      try {
        show.run();
      } catch (CommandFailedException e) {
        command.commandLine().getErr().println("synod: " + e.getMessage());
      }
    }
  }
}
