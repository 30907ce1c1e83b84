package io.synod.tools.bench.groups;

import static io.synod.tools.bench.groups.CountedHosts.THREE_COPIES;
import static io.synod.tools.bench.groups.CountedHosts.TWO_COPIES;
import static io.synod.tools.bench.groups.PartProcess.send;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupSpec;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.testkit.cluster.HostCluster;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Stretch;
import io.synod.tools.scenario.Run;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Measures how groups fare when a host fails or is drained. Blocks. */
record LeavingHost(Run run) {
  private static final int WARM_UP_ROUNDS = 10;
  private static final int CALLERS = 32;
  private static final Duration THINK = Duration.ofMillis(50);
  private static final long POLL_MILLIS = 100;

  /**
   * The worst case: the host falls silent, so that no closed connection tells the others, and it
   * leads the master. Each group has a copy there, and gets a command at another host.
   */
  void failure(int size) throws Exception {
    for (GroupSpec kind : List.of(THREE_COPIES, TWO_COPIES)) {
      try (Run part = run.part()) {
        CountedHosts hosts = new CountedHosts(part, ManyGroups.SERVERS);
        List<String> all = hosts.create(kind, withCopiesAtEach(size, kind, ManyGroups.SERVERS));
        hosts.cluster.awaitRest();
        NodeId lost = hosts.cluster.awaitMaster();
        List<String> hit = hosts.cluster.at(lost, all).stream().limit(size).toList();
        List<Node> others = hosts.cluster.replicas(hit, besides(lost));
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
          GroupLoad.submitToEach(others);
        }
        hosts.cluster.awaitRest();
        hosts.silence(lost);
        long start = System.nanoTime();
        long repeated = GroupLoad.submitToEach(others);
        String what = "a host fails, " + kind.variant() + ", ";
        send(hit.size(), what + "s until all answer", Run.secondsSince(start));
        send(hit.size(), what + "repeated commands", (double) repeated);
      }
    }
  }

  /** Meanwhile all groups get commands in turn, at replicas that stay. */
  void drain(int size) throws Exception {
    int count = ManyGroups.SERVERS + 1;
    CountedHosts hosts = new CountedHosts(run, count);
    NodeId drained = HostCluster.name(count - 1);
    List<String> all =
        hosts.create(THREE_COPIES, withCopiesAtEach(size, THREE_COPIES, count));
    hosts.cluster.awaitRest();
    List<String> hit = hosts.cluster.at(drained, all);
    List<Node> others = hosts.cluster.replicas(hit, besides(drained));
    GroupLoad.submitToEach(others);
    ClosedLoop load = GroupLoad.of(others, CALLERS).thinking(THINK);
    CompletableFuture<Boolean> empty = new CompletableFuture<>();
    new Thread(() -> {
      try {
        hosts.cluster.drain(drained);
        empty.complete(Wait.until(
            HostCluster.LIMIT, POLL_MILLIS, () -> hosts.cluster.at(drained, hit).isEmpty()));
      } catch (InterruptedException | RuntimeException e) {
        empty.completeExceptionally(e);
      }
    }, "bench-drain").start();
    Stretch measured;
    try (load) {
      measured = load.begin().measure(2 * HostCluster.LIMIT.toMillis(), empty);
    }
    if (!empty.get()) {
      throw new IllegalStateException(
          drained + " is not empty after " + HostCluster.LIMIT.toSeconds() + " s");
    }
    send(hit.size(), "drain, s", measured.seconds());
    send(hit.size(), "drain, answered commands",
        (double) measured.nanos().getTotalCount());
    send(hit.size(), "drain, failed commands", (double) load.failed());
    send(hit.size(), "drain, slowest command in ms", measured.micros(100) / 1_000);
  }

  /** So many groups give each host this number of copies. */
  private static int withCopiesAtEach(int copies, GroupSpec kind, int hosts) {
    return (copies * hosts + kind.copies() - 1) / kind.copies();
  }

  private static Function<GroupInfo, NodeId> besides(NodeId leaving) {
    return group -> Stream.concat(Stream.of(group.preferredLeader()), group.hosts().stream())
        .filter(host -> !host.equals(leaving)).findFirst().orElseThrow();
  }
}
