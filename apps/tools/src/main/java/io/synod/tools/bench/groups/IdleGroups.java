package io.synod.tools.bench.groups;

import com.sun.management.OperatingSystemMXBean;
import io.synod.api.host.GroupInfo;
import io.synod.api.node.Node;
import io.synod.testkit.cluster.Wait;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;

/** Measures what groups cost after one command each, and how long a restart takes. Blocks. */
record IdleGroups(Results results, long millis) {
  void measure(Path directory, List<Integer> sizes) throws Exception {
    int otherThreads = threads();
    try (Hosts hosts = Hosts.start(ManyGroups.SERVERS, directory)) {
      hosts.master();
      Wait.pause(millis / 2); // what the start has needed becomes garbage
      long emptyHeap = heap();
      int before = 0;
      for (int size : sizes) {
        long start = System.nanoTime();
        List<String> groups = hosts.create(Hosts.THREE_COPIES, size);
        results.put(size, "created in a second", (size - before) / Hosts.secondsSince(start));
        before = size;
        Hosts.submitToEach(hosts.replicas(groups, GroupInfo::preferredLeader));
        hosts.awaitRest();
        idle(hosts, size);
        results.put(size, "idle, threads", threads() - otherThreads);
        results.put(size, "idle, KB of heap per replica",
            (heap() - emptyHeap) / 1e3 / (ManyGroups.SERVERS * size));
        restart(hosts, groups);
      }
    }
  }

  private void idle(Hosts hosts, int size) throws InterruptedException {
    Wait.pause(millis); // the compiler of the JVM ends its work
    long messages = hosts.messages();
    long processor = processorNanos();
    long start = System.nanoTime();
    Wait.pause(millis);
    double seconds = Hosts.secondsSince(start);
    results.put(size, "idle, % of one processor", (processorNanos() - processor) / 1e7 / seconds);
    results.put(size, "idle, messages/s", (hosts.messages() - messages) / seconds);
  }

  /** Ends when each replica at that host has applied its command again, and has answered a read. */
  private void restart(Hosts hosts, List<String> groups) throws Exception {
    int last = ManyGroups.SERVERS - 1;
    hosts.stop(last);
    long start = System.nanoTime();
    hosts.start(last);
    results.put(groups.size(), "restart, s until the host listens", Hosts.secondsSince(start));
    Hosts.await("the replicas have started", () -> hosts.started(last) >= groups.size());
    List<Node> replicas = hosts.replicas(groups, group -> Hosts.name(last));
    Hosts.readEach(replicas);
    results.put(groups.size(), "restart, s until all its replicas answer",
        Hosts.secondsSince(start));
  }

  private static int threads() {
    return ManagementFactory.getThreadMXBean().getThreadCount();
  }

  private static long heap() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private static long processorNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }
}
