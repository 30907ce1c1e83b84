package io.synod.tools.bench.groups;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.tools.load.ClosedLoop;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Measures how groups fare when a host fails or is drained. Blocks. */
record LeavingHost(Results results) {
  private static final int WARM_UP_ROUNDS = 10;
  private static final int CALLERS = 32;
  private static final Duration THINK = Duration.ofMillis(50);
  private static final long POLL_MILLIS = 100;

  /**
   * The worst case: the host falls silent, so that no closed connection tells the others, and it
   * leads the master. Each group has a copy there, and gets a command at another host.
   */
  void failure(Path directory, int size) throws Exception {
    for (GroupSpec kind : List.of(Hosts.THREE_COPIES, Hosts.TWO_COPIES)) {
      try (Hosts hosts = Hosts.start(ManyGroups.SERVERS, directory.resolve(kind.name()))) {
        List<String> all = hosts.create(kind, withCopiesAtEach(size, kind, ManyGroups.SERVERS));
        hosts.awaitRest();
        NodeId lost = hosts.master();
        List<String> hit = hosts.at(lost, all).stream().limit(size).toList();
        List<Node> others = hosts.replicas(hit, besides(lost));
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
          Hosts.submitToEach(others);
        }
        hosts.awaitRest();
        hosts.silence(lost);
        long start = System.nanoTime();
        long repeated = Hosts.submitToEach(others);
        String what = "a host fails, " + kind.variant() + ", ";
        results.put(hit.size(), what + "s until all answer", Hosts.secondsSince(start));
        results.put(hit.size(), what + "repeated commands", (double) repeated);
      }
    }
  }

  /** Meanwhile all groups get commands in turn, at replicas that stay. */
  void drain(Path directory, int size) throws Exception {
    int count = ManyGroups.SERVERS + 1;
    try (Hosts hosts = Hosts.start(count, directory)) {
      NodeId drained = Hosts.name(count - 1);
      List<String> all =
          hosts.create(Hosts.THREE_COPIES, withCopiesAtEach(size, Hosts.THREE_COPIES, count));
      hosts.awaitRest();
      List<String> hit = hosts.at(drained, all);
      List<Node> others = hosts.replicas(hit, besides(drained));
      Hosts.submitToEach(others);
      ClosedLoop load = new GroupLoad().of(others, CALLERS).thinking(THINK);
      CompletableFuture<Void> empty = new CompletableFuture<>();
      ClosedLoop.retries().submit(() -> {
        try {
          Hosts.get(hosts.first().change(new HostChange.Drain(drained)));
          Hosts.await("the host is empty", POLL_MILLIS, () -> hosts.at(drained, hit).isEmpty());
          return empty.complete(null);
        } catch (Exception e) {
          return empty.completeExceptionally(e);
        }
      });
      load.begin();
      ClosedLoop.Stretch measured = load.measure(2 * Hosts.LIMIT.toMillis(), empty);
      load.end();
      Hosts.get(empty);
      results.put(hit.size(), "drain, s", measured.seconds());
      results.put(hit.size(), "drain, answered commands",
          (double) measured.nanos().getTotalCount());
      results.put(hit.size(), "drain, failed commands", (double) load.failed());
      results.put(hit.size(), "drain, slowest command in ms", measured.micros(100) / 1_000);
    }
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
