package io.synod.tools.demo;

import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.ReadMode;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.client.ClientTransports;
import io.synod.client.SynodClient;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.scenario.Run;
import io.synod.tools.workload.HistoryCheck;
import io.synod.tools.workload.JavaSession;
import io.synod.tools.workload.KeyRing.Kind;
import io.synod.tools.workload.Session;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Java clients that increment and read counters. For one thread; blocks. */
final class CounterLoad {
  private final Run run;
  private final DemoPlan plan;
  private final DemoLoad load;
  /** The leader was killed between these two times. */
  private long killedAt;
  private long killedBy = Long.MAX_VALUE;

  CounterLoad(Run run, DemoPlan plan, List<PeerAddress> nodes) {
    this.run = run;
    this.plan = plan;
    ClientTransport transport =
        run.own(ClientTransports.open(plan.clientTransport(), DemoPlan.CLUSTER, Settings.DEFAULTS));
    this.load = new DemoLoad(run, plan, Kind.COUNTER, () -> {
      // An answer only wakes the client's thread, so it needs no further one.
      SynodClient client = run.own(SynodClient.builder(DemoPlan.CLUSTER).nodes(nodes)
          .transport(transport).executor(Runnable::run).build());
      return new JavaSession(key -> plan.groups() == 0 ? client : client.group(plan.groupOf(key)),
          ReadMode.LINEARIZABLE, () -> {});
    });
  }

  void begin() {
    load.begin("increment and read counters");
  }

  void pass(String what, long millis) throws InterruptedException {
    load.pass(what, millis);
  }

  long increments() {
    return load.observed().changes();
  }

  /** Stops the leader like a crash, and returns its index. */
  int killLeader(LocalCluster cluster) throws InterruptedException {
    int leader = cluster.awaitLeader();
    killedAt = System.nanoTime();
    cluster.kill(leader);
    killedBy = System.nanoTime();
    run.say("killed the leader " + LocalCluster.id(leader));
    return leader;
  }

  /** From the kill to the first answer to an increment submitted after it; null without one. */
  Long failoverMillis() {
    OptionalLong served = load.observed().firstChangeAfter(killedBy);
    return served.isEmpty() ? null : TimeUnit.NANOSECONDS.toMillis(served.getAsLong() - killedAt);
  }

  /** A node answers a linearizable read from its own state, once that is up to date. */
  static Session readerOf(Function<String, Node> replicaOfKey) {
    return new JavaSession(replicaOfKey, ReadMode.LINEARIZABLE, () -> {});
  }

  /** Ends the clients, and compares what they have observed with the state of these members. */
  DemoReport check(LocalCluster cluster, List<Integer> members) throws InterruptedException {
    Map<String, Optional<Session>> replicas = new LinkedHashMap<>();
    members.forEach(member -> replicas.put(LocalCluster.id(member),
        Optional.ofNullable(cluster.node(member)).map(node -> readerOf(key -> node))));
    DemoReport report = check(plan.nodes() + " members", () -> replicas);
    report.checks.put("failoverMillis", "failover ms", failoverMillis())
        .note("from the kill to the first answer to an increment submitted after it");
    return report;
  }

  /**
   * Ends the clients, and compares what they have observed with the state of {@code replicas},
   * which the report calls {@code all}.
   */
  DemoReport check(String all, Supplier<Map<String, Optional<Session>>> replicas)
      throws InterruptedException {
    DemoReport report = load.end();
    ReplicaStates states = ReplicaStates.read(replicas, report.observed.history(), plan);
    List<HistoryCheck> found = report.check(states);
    long acknowledged = report.observed.changes();
    long lost = states.reads().isEmpty() ? acknowledged
        : found.stream().mapToLong(HistoryCheck::missing).max().orElseThrow();
    long duplicated = found.stream().mapToLong(HistoryCheck::repeated).max().orElseThrow();
    report.require(acknowledged > 0 && lost == 0 && duplicated == 0);
    report.checks.put("acknowledged", "acknowledged", acknowledged)
        .note("increments that a client got an answer for")
        .put("lost", "lost", lost).note("acknowledged increments that some replica does not have")
        .put("duplicated", "duplicated", duplicated).note("increments that took effect twice");
    report.verdicts(found, states, "state of all " + all + " compared");
    report.checks.put("indeterminate", "unknown outcome", report.totals.unknown())
        .note("increments that may have taken effect: this is allowed")
        .put("refused", "refused", report.totals.rejected())
        .note("requests that did not take effect");
    return report;
  }
}
