package io.synod.tools.demo;

import io.synod.api.transport.PeerAddress;
import io.synod.server.cli.Progress;
import io.synod.testkit.cluster.Wait;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Clients that increment and read counters, and their progress. For one thread; blocks. */
class RunningClients implements AutoCloseable {
  /** How often a demo looks at its cluster. */
  static final long TICK_MILLIS = 100;
  private static final long DRAIN_MILLIS = 30_000;

  final DemoLoad load;
  final Consumer<String> say;
  private final DemoPlan plan;
  private final Progress progress;
  private long began;

  RunningClients(DemoPlan plan, List<PeerAddress> nodes, Consumer<String> say, Progress progress) {
    this.plan = plan;
    this.say = say;
    this.progress = progress;
    this.load = new DemoLoad(plan, nodes);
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

  /** Ends the clients, and compares what they have observed with these states. */
  CheckedRun end(AcknowledgedWritesCheck.States states) throws InterruptedException {
    double seconds = seconds();
    progress.show("waiting for the last answers");
    boolean drained = load.end(DRAIN_MILLIS);
    say.accept(drained ? "clients have ended; checking every replica"
        : "some clients still wait for answers; checking every replica");
    ClientStatistics statistics = load.onThread(t -> t);
    AcknowledgedWritesCheck check = AcknowledgedWritesCheck.of(states, statistics);
    progress.show("checking the history");
    return CheckedRun.of(plan, statistics, check, seconds);
  }

  @Override
  public void close() {
    load.close();
  }
}
