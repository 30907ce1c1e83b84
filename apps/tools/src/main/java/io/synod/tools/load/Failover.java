package io.synod.tools.load;

import io.synod.api.replication.Outcome;
import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.LocalCluster;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A step without other load: kills a node, and waits until commands are applied again. */
public final class Failover {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private Failover() {}

  /**
   * The time from the kill until a command that was submitted after it is applied.
   *
   * @param retryMillis the pause after a command that was not applied
   */
  public static long millis(LocalCluster cluster, int victim, int survivor, int payload,
      long retryMillis) throws InterruptedException {
    cluster.kill(victim);
    long from = System.nanoTime();
    if (!Wait.until(LIMIT, retryMillis, () -> cluster.node(survivor).submit(new byte[payload])
        .toCompletableFuture().join() instanceof Outcome.Applied)) {
      throw CommandFailedException.failed("no command was applied within " + LIMIT.toSeconds()
          + " s after " + LocalCluster.id(victim) + " was killed");
    }
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - from);
  }
}
