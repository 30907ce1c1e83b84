package io.synod.tools.figures;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.load.Arrivals;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.ClusterStateMachines;
import io.synod.tools.load.Traffic;
import io.synod.tools.scenario.Run;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Measures one cluster under load. For one thread; blocks. */
final class Measurement implements AutoCloseable {
  /** Enough outstanding messages for batches and a full window, in total. */
  private static final int MUCH = 256;

  private final FigurePlan plan;
  private final Run run;
  private final ClusterStateMachines clusterStateMachines = new ClusterStateMachines();
  private final LocalCluster cluster;
  private final int processes;

  Measurement(Run run, FigurePlan plan, ClusterSetup setup) throws InterruptedException {
    this.run = run;
    this.plan = plan;
    this.processes = setup.processes();
    this.cluster = run.nodes(processes).keys(setup.keys()).machines(clusterStateMachines).start();
  }

  /** Commands applied per second while these processes broadcast as much as they can. */
  Measured throughput(Broadcasters who) throws InterruptedException {
    return throughput(who, MUCH);
  }

  /** Commands applied per second while these processes keep this number outstanding in total. */
  Measured throughput(Broadcasters who, int outstanding) throws InterruptedException {
    try (ClosedLoop load = new ClosedLoop(sender(who), outstanding, FigurePlan.PAYLOAD).begin()) {
      load.measure(plan.warmUpMillis());
      return repeat(() -> load.measure(plan.stretchMillis()).throughput());
    }
  }

  /** Commands applied per second while each process broadcasts at this mean rate per second. */
  Measured throughputAt(int broadcastsPerProcess) throws InterruptedException {
    int perSecond = broadcastsPerProcess * processes;
    try (Traffic load =
        new Arrivals(sender(Broadcasters.ALL), perSecond, FigurePlan.PAYLOAD).begin()) {
      load.measure(plan.warmUpMillis());
      return repeat(() -> load.sample(plan.stretchMillis()).throughput());
    }
  }

  private static Measured repeat(Wait.Probe<Double, RuntimeException> step)
      throws InterruptedException {
    double[] values = new double[FigurePlan.STRETCHES];
    for (int i = 0; i < values.length; i++) {
      values[i] = step.get();
    }
    return Measured.of(values);
  }

  private Function<byte[], CompletionStage<Outcome>> sender(Broadcasters who)
      throws InterruptedException {
    List<Node> nodes =
        who.among(processes, cluster.awaitLeader()).stream().map(cluster::node).toList();
    return ClosedLoop.inTurn(nodes);
  }

  /** Broadcasts until this number of messages was delivered since the start of the cluster. */
  void fill(long messages) throws InterruptedException {
    Node leader = cluster.node(cluster.awaitLeader());
    int follower = follower();
    byte[] message = new byte[FigurePlan.PAYLOAD];
    for (long has = clusterStateMachines.commands(follower); has < messages;) {
      int next = (int) Math.min(MUCH, messages - has);
      List<CompletableFuture<Outcome>> answers = IntStream.range(0, next)
          .mapToObj(i -> leader.submit(message).toCompletableFuture()).toList();
      answers.forEach(Measurement::applied);
      has += next;
      clusterStateMachines.await(follower, has);
    }
  }

  private static void applied(CompletableFuture<Outcome> answer) {
    Outcome outcome = answer.join();
    if (!(outcome instanceof Outcome.Applied)) {
      throw CommandFailedException.failed("a message was not delivered: " + outcome);
    }
  }

  /**
   * The time from the start of a stopped follower until it has applied all delivered messages
   * again.
   */
  Measured recoveryMillis() throws InterruptedException {
    return repeat(() -> clusterStateMachines.restart(cluster, follower()) / 1e6);
  }

  private int follower() throws InterruptedException {
    return (cluster.awaitLeader() + 1) % processes;
  }

  @Override
  public void close() {
    run.close();
  }
}
