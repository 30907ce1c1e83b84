package io.synod.tools.bench.groups;

import static io.synod.tools.bench.groups.CountedHosts.THREE_COPIES;
import static io.synod.tools.bench.groups.CountedHosts.TWO_COPIES;
import static io.synod.tools.bench.groups.PartProcess.send;

import io.synod.api.host.GroupSpec;
import io.synod.api.node.Node;
import io.synod.testkit.cluster.HostCluster;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.ProcessWork;
import io.synod.tools.load.Stretch;
import io.synod.tools.load.WarmUp;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Fork;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Measures groups under load. Blocks. */
record BusyGroups(Run run, long millis) {
  private static final int OUTSTANDING_ALONE = 1_024;
  /** Too few to fill the journal, so nothing is deleted while the disk is measured. */
  private static final int STORED_COMMANDS = 10_000;
  private static final int BLOCK = 512;

  void throughput(ManyGroups system, List<Integer> sizes, long warmUpMillis) throws Exception {
    system.start(run.directory());
    for (int size : sizes) {
      system.grow(size);
      String of = " of " + system.name();
      Stretch measured;
      try (ClosedLoop load = GroupLoad.of(size, size, system::submit).begin()) {
        WarmUp warmUp = load.warmUp(warmUpMillis);
        send(size, (warmUp.level() ? "warm-up, s until stable" : "NOT STABLE after a warm-up, s")
            + of, warmUp.seconds());
        Map<String, Long> before = system.counts();
        long allocatedBefore = ProcessWork.allocatedBytes();
        measured = load.measure(millis);
        long allocated = ProcessWork.allocatedBytes() - allocatedBefore;
        double commands = Math.max(1, measured.nanos().getTotalCount());
        system.counts().forEach((what, count) ->
            send(size, what + " per command" + of, (count - before.get(what)) / commands));
        send(size, "allocated bytes per command" + of, allocated / commands);
      }
      send(size, "commands/s" + of, measured.throughput());
      send(size, "p99 in ms" + of, measured.micros(99) / 1_000);
      send(size, "processor microseconds per command" + of, measured.cpuMicrosPerCommand());
      send(size, "failed commands" + of, (double) measured.failed());
      HostCluster.await("all replicas have applied the answered commands",
          () -> system.applied() >= ManyGroups.SERVERS * measured.nanos().getTotalCount());
    }
  }

  /** Both take turns, so that a change of the machine's speed affects both. */
  void single() throws Exception {
    CountedHosts hosts = new CountedHosts(run.part(), ManyGroups.SERVERS);
    Node hosted = hosts.leaders(hosts.create(GroupSpec.named("g"), 1)).get(0);
    LocalCluster nodes = run.part().nodes(ManyGroups.SERVERS).start();
    List<Node> both = List.of(hosted, nodes.node(nodes.awaitLeader()));
    double[] throughput = new double[2];
    for (int turn = 0; turn < 6; turn++) { // the first two warm up
      double measured =
          new ClosedLoop(both.get(turn % 2)::submit, OUTSTANDING_ALONE, GroupLoad.PAYLOAD)
              .run(turn < 2 ? millis : millis / 10, millis / 2).throughput();
      throughput[turn % 2] += turn < 2 ? 0 : measured / 2;
    }
    Fork.send(new Row().put("one group in a host: commands/s", throughput[0])
        .put("single node: commands/s", throughput[1])
        .put("one group in a host: % of a single node", 100 * throughput[0] / throughput[1]));
  }

  void copies(int size) throws Exception {
    CountedHosts hosts = new CountedHosts(run, ManyGroups.SERVERS);
    List<List<Node>> kinds = new ArrayList<>();
    double[] disk = new double[2];
    for (GroupSpec kind : List.of(THREE_COPIES, TWO_COPIES)) {
      List<Node> leaders = hosts.leaders(hosts.create(kind, size));
      hosts.cluster.awaitRest();
      long before = usedBytes(run.directory());
      int rounds = Math.max(1, STORED_COMMANDS / size);
      for (int round = 0; round < rounds; round++) {
        GroupLoad.submitToEach(leaders);
      }
      hosts.cluster.awaitRest();
      disk[kinds.size()] = (usedBytes(run.directory()) - before) / ((double) rounds * size);
      kinds.add(leaders);
    }
    compare(size, "bytes on disk per command", disk);
    double[] processor = new double[2];
    for (int turn = 0; turn < 6; turn++) { // the first two warm up
      double measured = GroupLoad.of(kinds.get(turn % 2), size)
          .run(turn < 2 ? millis / 2 : millis / 10, millis / 2).cpuMicrosPerCommand();
      processor[turn % 2] += turn < 2 ? 0 : measured / 2;
    }
    compare(size, "processor microseconds per command", processor);
  }

  private void compare(int size, String what, double[] threeAndTwo) {
    send(size, what + ", three copies", threeAndTwo[0]);
    send(size, what + ", two copies", threeAndTwo[1]);
    send(size, what + ", two in % of three", 100 * threeAndTwo[1] / threeAndTwo[0]);
  }

  /** Without the zeros that a journal writes ahead. */
  private static long usedBytes(Path directory) throws IOException {
    byte[] zeros = new byte[BLOCK];
    byte[] read = new byte[BLOCK << 8];
    long used = 0;
    try (Stream<Path> paths = Files.walk(directory)) {
      // Closing a lock file would release the lock of its host.
      for (Path file : paths.filter(Files::isRegularFile)
          .filter(path -> path.toFile().length() > BLOCK).toList()) {
        try (InputStream in = Files.newInputStream(file)) {
          for (int n; (n = in.readNBytes(read, 0, read.length)) > 0;) {
            for (int at = 0; at + BLOCK <= n; at += BLOCK) {
              used += Arrays.equals(read, at, at + BLOCK, zeros, 0, BLOCK) ? 0 : BLOCK;
            }
          }
        }
      }
    }
    return used;
  }
}
