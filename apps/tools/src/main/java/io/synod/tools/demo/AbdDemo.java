package io.synod.tools.demo;

import io.synod.api.abd.AbdStatistics;
import io.synod.tools.scenario.Run;
import io.synod.tools.workload.KeyRing.Kind;
import io.synod.tools.workload.Session;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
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
    RegisterSession anyNode = new RegisterSession(
        () -> Optional.ofNullable(cluster.node(ThreadLocalRandom.current().nextInt(plan.nodes()))));
    DemoLoad load = new DemoLoad(run, plan, Kind.PLAIN, () -> anyNode);
    load.begin("read and write registers, each operation at any node");
    load.pass("serving", quarter);

    long killed = System.nanoTime();
    cluster.kill(0);
    run.say("killed " + AbdCluster.id(0)
        + (cluster.size() < LEAST_WITH_ONE_AWAY ? ": no quorum is left" : ""));
    load.pass("without " + AbdCluster.id(0), Math.min(MAX_DOWN_MILLIS, quarter));
    long restarted = System.nanoTime();
    cluster.start(0);
    run.say(AbdCluster.id(0) + " was restarted from its files");
    load.pass("serving", quarter);

    cluster.running().forEach(cluster::kill);
    cluster.startAll();
    run.say("killed all nodes and restarted them from their files");
    load.pass("serving", quarter);

    DemoReport report = load.end();
    check(report, cluster, anyNode.allAnswered());
    AbdStatistics reads = cluster.statistics();
    report.checks.put("propagations", "propagated", reads.propagations())
        .note("reads that wrote the value back to a quorum")
        .put("sparedAgreed", "spared: agreed", reads.agreed())
        .note("reads that did not: a write quorum had the same value")
        .put("sparedAnnounced", "spared: announced", reads.announced())
        .note("reads that did not: a replica knew that a write quorum has it")
        // There is no leader, and the members never change.
        .put("failoverMillis", null).put("reconfigurationMillis", null);
    report.worstStall(report.observed.worstStallMillis(killed, restarted), "while a node was down");
    return report;
  }

  /** Reads each register at each node, and checks the history. */
  private void check(DemoReport report, AbdCluster cluster, boolean answered)
      throws InterruptedException {
    Map<String, Optional<Session>> nodes = new LinkedHashMap<>();
    cluster.running().forEach(i -> nodes.put(AbdCluster.id(i),
        Optional.of(new RegisterSession(() -> Optional.of(cluster.node(i))))));
    ReplicaStates states = ReplicaStates.read(() -> nodes, report.observed.history(), plan);
    report.verdicts(report.check(states), states, "each register read at each node at the end");
    long writes = report.observed.changes();
    long reads = report.observed.reads();
    report.require(answered && writes > 0 && reads > 0);
    report.checks.put("nodesAgree", states.agree())
        .put("answered", "answered", answered).as(answered ? "all" : "NOT ALL")
        .note("requests that were open at the end")
        .put("written", "written", writes).note("acknowledged writes, two round trips each")
        .put("read", "read", reads).note("reads, one or two round trips each")
        .put("indeterminate", "unknown outcome", report.totals.unknown())
        .note("writes in progress at a killed node: this is allowed")
        // Writes replace each other, so lost and duplicated ones show only in the history.
        .put("acknowledged", writes).put("lost", null).put("duplicated", null);
  }
}
