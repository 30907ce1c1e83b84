package io.synod.tools.demo;

import io.synod.api.plugin.Settings;
import io.synod.api.replication.ReadMode;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.client.ClientTransports;
import io.synod.client.SynodClient;
import io.synod.testkit.linearizability.LinearizabilityChecker;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.ValueModel;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.scenario.Run;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Clients that increment and read counters: some record their history, the others create load. */
final class CounterLoad extends DemoLoad {
  private static final int RECORDED_COUNTERS = 4;
  private static final int LOAD_COUNTERS = 8;
  static final int COUNTERS = RECORDED_COUNTERS + LOAD_COUNTERS;
  private static final int LOOPS_PER_LOAD_CLIENT = 32;

  private final List<DemoClient> clients = new ArrayList<>();

  CounterLoad(Run run, DemoPlan plan, List<PeerAddress> nodes) {
    super(run, plan);
    ClientTransport transport =
        run.own(ClientTransports.open(plan.clientTransport(), DemoPlan.CLUSTER, Settings.DEFAULTS));
    for (int i = 0; i < plan.clients(); i++) {
      SynodClient connection = run.own(SynodClient.builder(DemoPlan.CLUSTER).nodes(nodes)
          .transport(transport).executor(thread).build());
      List<SynodClient> groups = plan.groups() == 0 ? List.of(connection)
          : plan.groupNames().stream().map(connection::group).toList();
      clients.add(i < recorded()
          ? new RecordedClient(i, groups, statistics, thread, RECORDED_COUNTERS)
          : new LoadClient(i, groups, statistics, thread, RECORDED_COUNTERS, LOAD_COUNTERS));
    }
  }

  /** The number of recorded clients: a quarter of all, but at least two if there are two. */
  private int recorded() {
    return Math.min(plan.clients(), Math.max(2, plan.clients() / 4));
  }

  @Override
  void startClients() {
    for (DemoClient client : clients) {
      client.begin(client instanceof LoadClient ? LOOPS_PER_LOAD_CLIENT : 1);
    }
    run.say(plan.clients() + " clients increment and read counters, " + recorded()
        + " of them recorded");
  }

  @Override
  boolean endClients(long millis) throws InterruptedException {
    CountDownLatch ended = new CountDownLatch(clients.size());
    clients.forEach(client -> client.end(ended::countDown));
    return ended.await(millis, TimeUnit.MILLISECONDS);
  }

  long increments() throws InterruptedException {
    return onThread(ClientStatistics::increments);
  }

  /** Stops the leader like a crash, and returns its index. */
  int killLeader(LocalCluster cluster) throws InterruptedException {
    int leader = cluster.awaitLeader();
    long before = System.nanoTime();
    cluster.kill(leader);
    long after = System.nanoTime();
    thread.execute(() -> statistics.killed(before, after));
    run.say("killed the leader " + LocalCluster.id(leader));
    return leader;
  }

  /** Ends the clients, and compares what they have observed with the state of these members. */
  DemoReport check(LocalCluster cluster, List<Integer> members) throws InterruptedException {
    DemoReport report = check(plan.nodes() + " members", observed -> {
      Map<String, Optional<byte[]>> states = new LinkedHashMap<>();
      for (int member : members) {
        states.put(LocalCluster.id(member), cluster.node(member) == null ? Optional.empty()
            : AcknowledgedWritesCheck.state(cluster.node(member)
                .read(ReadMode.STALE, observed.newest(), LedgerMachine.readAll())));
      }
      return states;
    });
    report.checks.put("failoverMillis", "failover ms", statistics.failoverMillis())
        .note("from the kill to the first answer to an increment submitted after it");
    return report;
  }

  /** The same with these states, which are those of all {@code replicas}. */
  DemoReport check(String replicas, AcknowledgedWritesCheck.States states)
      throws InterruptedException {
    DemoReport report = end();
    AcknowledgedWritesCheck found = AcknowledgedWritesCheck.of(states, statistics);
    report.require(statistics.increments() > 0 && found.lost() == 0 && found.duplicated() == 0);
    report.checks.put("acknowledged", "acknowledged", statistics.increments())
        .note("increments that a client got an answer for")
        .put("lost", "lost", found.lost())
        .note("acknowledged increments that some replica does not have")
        .put("duplicated", "duplicated", found.duplicated())
        .note("increments that took effect twice");
    report.checkHistory(new LinearizabilityChecker(ValueModel.counter()),
        found.state() == null ? List.of() : finalReads(found.state()),
        "everything on " + plan.ledgers() * RECORDED_COUNTERS + " counters of their own, by "
            + recorded() + " clients");
    report.checkAgreement(found.agree(), found.silent().isEmpty()
        ? "state of all " + replicas + " compared"
        : "no state from " + String.join(", ", found.silent()));
    report.checks.put("indeterminate", "unknown outcome", statistics.indeterminateCount())
        .note("increments that may have taken effect: this is allowed")
        .put("refused", "refused", statistics.refusedCount())
        .note("requests that did not take effect");
    return report;
  }

  private List<Operation> finalReads(Ledger state) {
    long now = System.nanoTime();
    return IntStream.range(0, plan.ledgers() * COUNTERS)
        .filter(i -> i % COUNTERS < RECORDED_COUNTERS)
        .mapToObj(i -> Operation.read(-1, RecordedClient.key(i), state.value(i), now, now))
        .toList();
  }
}
