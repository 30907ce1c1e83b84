package io.synod.tools.demo;

import io.synod.testkit.cluster.Wait;
import io.synod.tools.scenario.Run;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;

/**
 * The clients of any demo. They and their statistics have one thread; these methods are for the
 * demo's thread, and block.
 */
abstract class DemoLoad {
  /** How often a demo looks at its cluster. */
  static final long TICK_MILLIS = 100;
  private static final long DRAIN_MILLIS = 30_000;

  final Run run;
  final DemoPlan plan;
  final ClientStatistics statistics;
  final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
    Thread daemon = new Thread(task, "demo-clients");
    daemon.setDaemon(true);
    return daemon;
  });
  private long began;

  DemoLoad(Run run, DemoPlan plan) {
    this.run = run;
    this.plan = plan;
    this.statistics = new ClientStatistics(plan.clients());
    run.own(thread::shutdown);
  }

  /** Sends the first requests, and tells the user. */
  abstract void startClients();

  /** Sends nothing new; returns whether every request was answered in this time. */
  abstract boolean endClients(long millis) throws InterruptedException;

  final void begin() {
    began = System.nanoTime();
    startClients();
  }

  /** Lets the clients work for this time. */
  final void pass(String what, long millis) throws InterruptedException {
    long from = System.nanoTime();
    while (Run.millisSince(from) < millis) {
      Wait.pause(TICK_MILLIS);
      long done = onThread(ClientStatistics::answers);
      run.show("%s: %,d operations answered, %,.0f/s"
          .formatted(what, done, done / Run.secondsSince(began)));
    }
  }

  /** Ends the clients, and returns a report without checks. */
  final DemoReport end() throws InterruptedException {
    double seconds = Run.secondsSince(began);
    run.show("waiting for the last answers");
    run.say((endClients(DRAIN_MILLIS) ? "clients have ended"
        : "some clients still wait for answers") + "; checking every replica");
    run.show("checking the replicas and the history");
    return onThread(all -> new DemoReport(plan, all, seconds));
  }

  /** Runs {@code question} on the clients' thread and waits for the result. */
  final <T> T onThread(Function<ClientStatistics, T> question) throws InterruptedException {
    try {
      return thread.submit(() -> question.apply(statistics)).get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("reading the statistics failed", e);
    }
  }
}
