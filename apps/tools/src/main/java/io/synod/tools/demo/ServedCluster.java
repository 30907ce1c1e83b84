package io.synod.tools.demo;

import io.synod.server.cli.Progress;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.LocalCluster;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A running cluster, and clients that increment and read counters. For one thread; blocks. */
final class ServedCluster implements AutoCloseable {
  /** How often a demo looks at its cluster. */
  static final long TICK_MILLIS = 100;
  private static final long DRAIN_MILLIS = 30_000;

  private final DemoPlan plan;
  private final LocalCluster cluster;
  private final Consumer<String> say;
  private final Progress progress;
  private final DemoLoad load;
  private long began;

  ServedCluster(
      DemoPlan plan, LocalCluster cluster, Consumer<String> say, Progress progress) {
    this.plan = plan;
    this.cluster = cluster;
    this.say = say;
    this.progress = progress;
    this.load = new DemoLoad(
        DemoPlan.CLUSTER, plan.clientTransport(), cluster.addresses(), plan.clients());
  }

  /** Starts the clients. */
  void begin() {
    load.begin();
    began = System.nanoTime();
    say.accept(plan.clients() + " clients increment and read counters, "
        + DemoLoad.recorded(plan.clients()) + " of them recorded");
  }

  long increments() throws InterruptedException {
    return load.onThread(ClientStatistics::increments);
  }

  /** Lets the clients work for this time. */
  void pass(String what, long millis) throws InterruptedException {
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (until - System.nanoTime() > 0) {
      Wait.pause(TICK_MILLIS);
      long done = increments();
      progress.show(String.format("%s: %,d increments acknowledged, %,d/s", what, done,
          (long) (done / seconds())));
    }
  }

  private double seconds() {
    return (System.nanoTime() - began) / 1e9;
  }

  /** Stops the leader like a crash, and returns its index. */
  int killLeader() throws InterruptedException {
    int leader = cluster.awaitLeader();
    long before = System.nanoTime();
    cluster.kill(leader);
    long after = System.nanoTime();
    load.tell(statistics -> statistics.killed(before, after));
    say.accept("killed the leader " + LocalCluster.id(leader));
    return leader;
  }

  /** Ends the clients, and compares what they have observed with the state of these members. */
  CheckedRun end(List<Integer> members) throws InterruptedException {
    double seconds = seconds();
    progress.show("waiting for the last answers");
    boolean drained = load.end(DRAIN_MILLIS);
    say.accept(drained ? "clients have ended; checking every replica"
        : "some clients still wait for answers; checking every replica");
    ClientStatistics statistics = load.onThread(t -> t);
    AcknowledgedWritesCheck check = AcknowledgedWritesCheck.of(cluster, members, statistics);
    progress.show("checking the history");
    return CheckedRun.of(plan, statistics, check, seconds);
  }

  @Override
  public void close() {
    load.close();
  }
}
