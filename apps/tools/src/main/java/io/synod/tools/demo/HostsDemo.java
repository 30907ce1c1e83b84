package io.synod.tools.demo;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupSpec;
import io.synod.api.node.Node;
import io.synod.server.kv.KeyValueMachine;
import io.synod.testkit.cluster.HostCluster;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.scenario.Run;
import io.synod.tools.workload.Session;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs many groups on five hosts, kills one, and drains another. For one thread; blocks. */
final class HostsDemo {
  static final int HOSTS = 5;
  /** Both have a copy of the master, and the first probably leads it. */
  private static final int KILLED = 0;
  private static final int DRAINED = 1;

  private final Run run;
  private final DemoPlan plan;
  private final HostCluster hosts;

  /** Starts the hosts. */
  HostsDemo(Run run, DemoPlan plan) throws Exception {
    this.run = run;
    this.plan = plan;
    Map<String, String> shared = plan.keys();
    shared.remove("synod.variant");
    shared.put("synod.cluster", DemoPlan.CLUSTER);
    shared.put("synod.host.replace-after", "3s"); // nobody watches a demo for ten minutes
    this.hosts = run.hosts(HOSTS, (host, keys) -> {
      shared.forEach(host::set);
      host.machines(group -> new KeyValueMachine());
    });
    hosts.contact(HOSTS - 1); // it is neither killed nor drained
  }

  DemoReport play() throws InterruptedException {
    run.say(HOSTS + " hosts run over " + plan.clientTransport() + ", "
        + (plan.durable() ? "files in " + plan.directory() : "nothing on disk"));
    run.show("creating groups");
    hosts.create(plan.groupNames().stream()
        .map(name -> GroupSpec.named(name).variant(plan.variant().name())).toList());
    run.say(plan.groups() + " groups of " + plan.variant().name() + " have "
        + groups().get(0).hosts().size() + " replicas each");
    long third = TimeUnit.SECONDS.toMillis(plan.seconds()) / 3;
    CounterLoad load = new CounterLoad(run, plan, hosts.addresses());
    load.begin();
    load.pass("serving", third);

    int lost = copiesAt(KILLED);
    long killed = System.nanoTime();
    hosts.kill(KILLED);
    run.say("killed " + HostCluster.id(KILLED) + ", which had " + lost + " replicas");
    Optional<Long> replaced = awaitEmpty(load, KILLED, killed);
    load.pass("serving", third);

    int moved = copiesAt(DRAINED);
    run.say("draining " + HostCluster.id(DRAINED) + ", which has " + moved + " replicas");
    long asked = System.nanoTime();
    hosts.drain(HostCluster.name(DRAINED));
    Optional<Long> drained = awaitEmpty(load, DRAINED, asked);
    load.pass("serving", third);

    DemoReport report = load.check("replicas", this::replicas);
    report.require(replaced.isPresent() && drained.isPresent());
    report.checks.put("groups", plan.groups()).put("failoverMillis", null)
        .put("slowestMillis", "slowest ms", Math.round(report.totals.max()))
        .note("the longest wait for an answer, in any group")
        .put("replacementMillis", "replacement ms", replaced.orElse(null))
        .note("from the kill until other hosts had the " + lost + " lost replicas")
        .put("drainMillis", "drain ms", drained.orElse(null))
        .note("until " + moved + " replicas had moved, while their groups served");
    return report;
  }

  /** The milliseconds until all copies of that host are elsewhere; empty if it takes too long. */
  private Optional<Long> awaitEmpty(CounterLoad load, int host, long since)
      throws InterruptedException {
    String id = HostCluster.id(host);
    boolean empty = Wait.until(HostCluster.LIMIT, 0, () -> {
      load.pass(copiesAt(host) + " replicas left at " + id, DemoLoad.TICK_MILLIS);
      return copiesAt(host) == 0;
    });
    run.say(empty ? "the other hosts have all replicas of " + id : copiesAt(host)
        + " replicas have not left " + id + " in " + HostCluster.LIMIT.toSeconds() + " s");
    return empty ? Optional.of(Run.millisSince(since)) : Optional.empty();
  }

  private int copiesAt(int host) {
    return hosts.at(HostCluster.name(host), plan.groupNames()).size();
  }

  private List<GroupInfo> groups() {
    return plan.groupNames().stream().flatMap(name -> hosts.contact().group(name).stream())
        .toList();
  }

  /** The first replicas of all groups as one, their second replicas as another, and so on. */
  private Map<String, Optional<Session>> replicas() {
    List<GroupInfo> groups = groups();
    Map<String, Optional<Session>> replicas = new LinkedHashMap<>();
    for (int i = 0; i < groups.get(0).hosts().size(); i++) {
      Map<String, Node> byGroup = new HashMap<>();
      for (GroupInfo group : groups) {
        String name = group.id().name();
        Optional.ofNullable(hosts.host(group.hosts().get(i)))
            .flatMap(host -> host.replica(name).toCompletableFuture().join())
            .ifPresent(node -> byGroup.put(name, node));
      }
      replicas.put("replica " + i, byGroup.size() < plan.groups() ? Optional.empty()
          : Optional.of(CounterLoad.readerOf(key -> byGroup.get(plan.groupOf(key)))));
    }
    return replicas;
  }
}
