package io.synod.tools.demo;

import io.synod.api.abd.AbdStatistics;
import io.synod.tools.scenario.Run;
import java.util.concurrent.TimeUnit;

/**
 * Runs the demo of atomic registers: clients work, one node is killed and restarted from its files,
 * then all nodes are; at the end the history is checked. For one thread; blocks.
 */
record AbdDemo(Run run, DemoPlan plan) {
  private static final long MAX_DOWN_MILLIS = 2_000;
  /** A smaller cluster has no quorum without one of its nodes. */
  private static final int LEAST_WITH_ONE_AWAY = 3;

  DemoReport play() throws InterruptedException {
    AbdCluster cluster = run.own(new AbdCluster(plan));
    cluster.startAll();
    run.say(plan.nodesThat("keep") + " registers over " + plan.clientTransport()
        + ", files in " + plan.directory() + "; there is no leader");
    long quarter = TimeUnit.SECONDS.toMillis(plan.seconds()) / 4;
    AbdLoad load = new AbdLoad(run, plan, cluster);
    load.begin();
    load.pass("serving", quarter);

    long killed = System.nanoTime();
    cluster.kill(0);
    run.say("killed " + AbdCluster.id(0)
        + (cluster.size() < LEAST_WITH_ONE_AWAY ? ": no quorum is left" : ""));
    load.pass("without " + AbdCluster.id(0), Math.min(MAX_DOWN_MILLIS, quarter));
    long restarted = System.nanoTime();
    cluster.start(0);
    run.say(AbdCluster.id(0) + " was restarted from its files");
    long stall = load.onThread(statistics -> statistics.worstStallMillis(killed, restarted));
    load.pass("serving", quarter);

    cluster.running().forEach(cluster::kill);
    cluster.startAll();
    run.say("killed all nodes and restarted them from their files");
    load.pass("serving", quarter);

    DemoReport report = load.check();
    AbdStatistics reads = cluster.statistics();
    report.checks.put("propagations", "propagated", reads.propagations())
        .note("reads that wrote the value back to a quorum")
        .put("sparedAgreed", "spared: agreed", reads.agreed())
        .note("reads that did not: a write quorum had the same value")
        .put("sparedAnnounced", "spared: announced", reads.announced())
        .note("reads that did not: a replica knew that a write quorum has it")
        // There is no leader, and the members never change.
        .put("failoverMillis", null).put("reconfigurationMillis", null);
    report.worstStall(stall, "while a node was down");
    return report;
  }
}
