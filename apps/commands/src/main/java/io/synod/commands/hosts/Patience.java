package io.synod.commands.hosts;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Progress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import picocli.CommandLine.Option;

/** The options of commands that wait for moves, and the waiting. */
final class Patience {
  private static final long BETWEEN_LOOKS_MILLIS = 250;

  @Option(names = "--no-wait",
      description = "ends when the placement service has stored the change")
  private boolean noWait;

  @Option(names = "--timeout", paramLabel = "S", defaultValue = "600",
      description = "stops waiting if no replica has moved for so many seconds; the moves go on"
          + " (default: ${DEFAULT-VALUE})")
  private int seconds;

  /** Call it before the change. */
  void check() {
    if (seconds < 1) {
      throw CommandFailedException.usage("--timeout: expected a number from 1, not " + seconds);
    }
  }

  boolean waits() {
    return !noWait;
  }

  /** Blocks until no copy is left to move. Returns how many were left if it has given up. */
  int await(HostConnection host, String what, IntSupplier left) {
    int least = Integer.MAX_VALUE;
    long movedAt = System.nanoTime();
    try (Progress progress = host.progress()) {
      for (int now = look(left); now > 0; now = look(left)) {
        if (now < least) {
          least = now;
          movedAt = System.nanoTime();
        } else if (System.nanoTime() - movedAt > TimeUnit.SECONDS.toNanos(seconds)) {
          return now;
        }
        progress.show(what + ": " + now + " to go; interrupting does not stop the moves");
        pause();
      }
    }
    return 0;
  }

  static void pause() {
    CompletableFuture.runAsync(() -> {},
        CompletableFuture.delayedExecutor(BETWEEN_LOOKS_MILLIS, TimeUnit.MILLISECONDS)).join();
  }

  private static int look(IntSupplier left) {
    try {
      return left.getAsInt();
    } catch (CommandFailedException e) {
      throw CommandFailedException.failed(
          "the change is stored, but its end is not known: " + e.getMessage(), e);
    }
  }

  String givenUp() {
    return "no replica has moved for " + seconds + " s; the placement service goes on trying."
        + " 'synod groups list' shows the problems";
  }
}
