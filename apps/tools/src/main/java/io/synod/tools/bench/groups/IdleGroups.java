package io.synod.tools.bench.groups;

import static io.synod.tools.bench.groups.CountedHosts.THREE_COPIES;
import static io.synod.tools.bench.groups.PartProcess.send;

import io.synod.api.host.Host;
import io.synod.api.node.Node;
import io.synod.testkit.cluster.HostCluster;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.load.ProcessWork;
import io.synod.tools.report.Numbers;
import io.synod.tools.scenario.Run;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures what groups cost after one command each, and how long a restart takes. Blocks. */
record IdleGroups(Run run, long millis) {
  /** A probe costs the hosts some work. */
  private static final long PROBE_MILLIS = 200;
  /** The default of {@code synod.host.max-quiescent}. */
  private static final int STAY_LOADED = 1_000;
  private static final long UNLOADING_MILLIS = 7_000;
  private static final int CREATED_AT_ONCE = 250;
  private static final int WOKEN = 21;
  private static final Duration CHECK_LIMIT = Duration.ofHours(1);
  private static final long CHECK_PROBE_MILLIS = 2_000;

  private record Cost(double processorPercent, double messagesPerSecond) {}

  void measure(List<Integer> sizes) throws Exception {
    int otherThreads = threads();
    CountedHosts hosts = new CountedHosts(run, ManyGroups.SERVERS);
    hosts.cluster.awaitMaster();
    Wait.pause(millis / 2); // what the start has needed becomes garbage
    long emptyHeap = heap();
    int before = 0;
    for (int size : sizes) {
      List<String> groups = create(hosts, before, size);
      before = size;
      awaitUnloading(hosts, size);
      Cost cost = idle(hosts);
      send(size, "idle, % of one processor", cost.processorPercent());
      send(size, "idle, messages/s", cost.messagesPerSecond());
      send(size, "idle, threads", threads() - otherThreads);
      send(size, "idle, KB of heap per replica",
          (heap() - emptyHeap) / 1e3 / (ManyGroups.SERVERS * size));
      wake(hosts, groups);
      restart(hosts, groups);
      check(hosts, size);
      send(size, "checked, % of one processor", idle(hosts).processorPercent());
      send(size, "checked, KB of heap per replica",
          (heap() - emptyHeap) / 1e3 / (ManyGroups.SERVERS * size));
    }
  }

  /** Each group gets its command before it can be unloaded. */
  private List<String> create(CountedHosts hosts, int from, int size) throws Exception {
    List<String> groups = List.of();
    double seconds = 0;
    for (int done = from; done < size; done = groups.size()) {
      long start = System.nanoTime();
      groups = hosts.create(THREE_COPIES, Math.min(size, done + CREATED_AT_ONCE));
      seconds += Run.secondsSince(start);
      GroupLoad.submitToEach(hosts.leaders(groups.subList(done, groups.size())));
    }
    send(size, "created in a second", (size - from) / seconds);
    return groups;
  }

  /** The first groups have been idle longest. */
  private void wake(CountedHosts hosts, List<String> groups) throws Exception {
    List<Double> millis = new ArrayList<>();
    for (Node leader : hosts.leaders(groups.subList(0, Math.min(WOKEN, groups.size())))) {
      long start = System.nanoTime();
      GroupLoad.submitToEach(List.of(leader));
      millis.add(1e3 * Run.secondsSince(start));
    }
    send(groups.size(), "ms for the first command of an idle group", Numbers.median(millis));
  }

  private Cost idle(CountedHosts hosts) throws InterruptedException {
    Wait.pause(millis); // the compiler of the JVM ends its work
    long messages = hosts.messages();
    long processor = ProcessWork.cpuNanos();
    long start = System.nanoTime();
    Wait.pause(millis);
    double seconds = Run.secondsSince(start);
    return new Cost((ProcessWork.cpuNanos() - processor) / 1e7 / seconds,
        (hosts.messages() - messages) / seconds);
  }

  /** Restarts a host whose groups nobody uses, and ends when they rest after its check. */
  private void check(CountedHosts hosts, int size) throws Exception {
    awaitUnloading(hosts, size);
    int last = ManyGroups.SERVERS - 1;
    hosts.cluster.stop(last);
    long start = System.nanoTime();
    hosts.cluster.start(last);
    int needing = Wait.until(CHECK_LIMIT, CHECK_PROBE_MILLIS,
        () -> hosts.cluster.overview().needing(HostCluster.name(0)).size(), left -> left == 0);
    if (needing > 0) {
      throw new IllegalStateException("may-stop still refuses because of " + needing + " groups");
    }
    send(size, "restart, s until may-stop agrees", Run.secondsSince(start));
    awaitUnloading(hosts, size);
  }

  private static void awaitUnloading(CountedHosts hosts, int size) throws InterruptedException {
    hosts.cluster.awaitRest();
    Wait.pause(size > STAY_LOADED ? UNLOADING_MILLIS : 0);
  }

  /** Ends when each replica at that host has applied its command again, and has answered a read. */
  private void restart(CountedHosts hosts, List<String> groups) throws Exception {
    int last = ManyGroups.SERVERS - 1;
    hosts.cluster.stop(last);
    long start = System.nanoTime();
    hosts.cluster.start(last);
    send(groups.size(), "restart, s until the host listens", Run.secondsSince(start));
    awaitReady(hosts.cluster.node(last));
    send(groups.size(), "restart, s until the host is ready", Run.secondsSince(start));
    List<Node> replicas = hosts.cluster.replicas(groups, group -> HostCluster.name(last));
    GroupLoad.readEach(replicas);
    send(groups.size(), "restart, s until all its replicas answer",
        Run.secondsSince(start));
  }

  /** Asks what {@code /ready} asks. */
  private static void awaitReady(Host host) throws InterruptedException {
    List<String> problems = Wait.until(HostCluster.LIMIT, PROBE_MILLIS,
        () -> HostCluster.all(List.of(host.overview())).get(0).problems(), List::isEmpty);
    if (!problems.isEmpty()) {
      throw new IllegalStateException("the host does not become ready: " + problems);
    }
  }

  private static int threads() {
    return ManagementFactory.getThreadMXBean().getThreadCount();
  }

  private static long heap() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
