package io.synod.tools.demo;

import io.synod.server.cli.Progress;
import io.synod.testkit.cluster.Wait;
import io.synod.testkit.linearizability.LinearizabilityChecker;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.ValueModel;
import io.synod.testkit.linearizability.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the demo of atomic registers: clients work, one node is killed and restarted from its files,
 * then all nodes are; at the end the history is checked. For one thread; blocks.
 */
final class AbdDemo {
  private static final long TICK_MILLIS = 100;
  private static final long DRAIN_MILLIS = 30_000;
  private static final long MAX_DOWN_MILLIS = 2_000;
  /** A smaller cluster has no quorum without one of its nodes. */
  private static final int LEAST_WITH_ONE_AWAY = 3;

  private final DemoPlan plan;
  private final Consumer<String> say;
  private final Progress progress;
  private AbdCluster cluster;
  private AbdLoad traffic;

  AbdDemo(DemoPlan plan, Consumer<String> say, Progress progress) {
    this.plan = plan;
    this.say = say;
    this.progress = progress;
  }

  AbdReport run() throws InterruptedException {
    try (AbdCluster opened = new AbdCluster(plan);
        AbdLoad clients = new AbdLoad(opened, plan.clients())) {
      cluster = opened;
      traffic = clients;
      cluster.startAll();
      say.accept(plan.nodesThat("keep") + " registers over " + plan.clientTransport()
          + ", files in " + plan.directory() + "; there is no leader");
      return serve();
    }
  }

  private AbdReport serve() throws InterruptedException {
    long total = TimeUnit.SECONDS.toMillis(plan.seconds());
    long began = System.nanoTime();
    traffic.begin();
    say.accept(plan.clients() + " clients read and write " + AbdLoad.REGISTERS
        + " registers, each operation at any node, all recorded");
    pass("serving", total / 4);
    long stall = withoutOne(Math.min(MAX_DOWN_MILLIS, total / 4));
    pass("serving", total / 4);
    for (int i = 0; i < cluster.size(); i++) {
      cluster.kill(i);
    }
    cluster.startAll();
    say.accept("killed all nodes and restarted them from their files");
    pass("serving", total / 4);
    double seconds = (System.nanoTime() - began) / 1e9;
    boolean drained = traffic.end(DRAIN_MILLIS);
    say.accept(drained ? "clients have ended; checking the history"
        : "some clients still wait for answers; checking the history");
    return check(drained, stall, seconds);
  }

  /** Returns the longest time without any answer while one node was down. */
  private long withoutOne(long millis) throws InterruptedException {
    long before = System.nanoTime();
    cluster.kill(0);
    say.accept("killed " + AbdCluster.id(0) + ""
        + (cluster.size() < LEAST_WITH_ONE_AWAY ? ": no quorum is left" : ""));
    pass("without " + AbdCluster.id(0), millis);
    long after = System.nanoTime();
    cluster.start(0);
    say.accept(AbdCluster.id(0) + " was restarted from its files");
    return traffic.onThread(statistics -> statistics.worstStallMillis(before, after));
  }

  private AbdReport check(boolean drained, long stall, double seconds)
      throws InterruptedException {
    boolean agree = true;
    for (int i = 0; i < AbdLoad.REGISTERS; i++) {
      agree &= traffic.finalReads(AbdLoad.register(i)).stream().distinct().count() == 1;
    }
    progress.show("checking the history");
    ClientStatistics statistics = traffic.onThread(t -> t);
    List<Operation> history = new ArrayList<>(statistics.history());
    Verdict verdict = new LinearizabilityChecker(ValueModel.register()).check(history);
    return new AbdReport(
        plan, statistics, cluster.statistics(), verdict,
        new AbdReport.Run(drained, agree, stall, seconds));
  }

  private void pass(String what, long millis) throws InterruptedException {
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (until - System.nanoTime() > 0) {
      Wait.pause(TICK_MILLIS);
      long done = traffic.onThread(statistics -> statistics.reads() + statistics.writes());
      progress.show(String.format("%s: %,d operations answered", what, done));
    }
  }
}
