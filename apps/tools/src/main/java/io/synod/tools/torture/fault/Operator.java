package io.synod.tools.torture.fault;

import io.synod.commands.cli.CommandFailedException;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturePlan;
import io.synod.tools.torture.report.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * Changes the cluster while faults occur. Changes may be refused or time out, but must not harm the
 * service.
 */
public abstract sealed class Operator permits MemberChanges, HostChanges {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  final TortureCluster cluster;
  final Random random;
  private final Timeline timeline;

  Operator(TortureCluster cluster, Timeline timeline, TorturePlan plan) {
    this.cluster = cluster;
    this.timeline = timeline;
    this.random = new Random(plan.seed());
  }

  /** The one for nodes, or for hosts. */
  public static Operator of(TortureCluster cluster, Timeline timeline, TorturePlan plan) {
    return cluster.shards().isPresent()
        ? new HostChanges(cluster, timeline, plan) : new MemberChanges(cluster, timeline, plan);
  }

  /** Requests the next kind of change; completes when its outcome is known. */
  public abstract CompletableFuture<Void> begin();

  final <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  final CompletableFuture<Void> request(int at, String path, byte[] body, String what) {
    return CompletableFuture.runAsync(() -> timeline.say("  change at " + TortureCluster.id(at)
        + ": " + what + ": " + outcome(cluster, at, path, body)));
  }

  /** Blocks; returns "done", or what went wrong. */
  static String outcome(TortureCluster cluster, int at, String path, byte[] body) {
    try {
      cluster.admin(at).post(path, body, TIMEOUT);
      return "done";
    } catch (CommandFailedException e) {
      return e.getMessage();
    }
  }
}
