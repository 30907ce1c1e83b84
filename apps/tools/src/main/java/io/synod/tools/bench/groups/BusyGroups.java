package io.synod.tools.bench.groups;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupSpec;
import io.synod.api.node.Node;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.CountingMachine;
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
record BusyGroups(Results results, long millis) {
  private static final int OUTSTANDING_ALONE = 1_024;
  /** Too few to fill the journal, so nothing is deleted while the disk is measured. */
  private static final int STORED_COMMANDS = 10_000;
  private static final int BLOCK = 512;

  void throughput(ManyGroups system, Path directory, List<Integer> sizes) throws Exception {
    system.start(directory);
    for (int size : sizes) {
      system.grow(size);
      ClosedLoop.Stretch measured = run(new GroupLoad().of(size, size, system::submit),
          size == sizes.get(0) ? 3 * millis : millis);
      String of = " of " + system.name();
      results.put(size, "commands/s" + of, measured.throughput());
      results.put(size, "p99 in ms" + of, measured.micros(99) / 1_000);
      results.put(size, "processor microseconds per command" + of, measured.cpuMicrosPerCommand());
      results.put(size, "failed commands" + of, (double) measured.failed());
      Hosts.await("all replicas have applied the answered commands",
          () -> system.applied() >= ManyGroups.SERVERS * measured.nanos().getTotalCount());
    }
  }

  /** Both take turns, so that a change of the machine's speed affects both. */
  void single(Path directory) throws Exception {
    try (Hosts hosts = Hosts.start(ManyGroups.SERVERS, directory.resolve("hosts"))) {
      Node hosted =
          hosts.replicas(hosts.create(GroupSpec.named("g"), 1), GroupInfo::preferredLeader).get(0);
      try (LocalCluster nodes = new LocalCluster("bench", ManyGroups.SERVERS, 0,
          directory.resolve("nodes"), Map.of(), CountingMachine::new, new SynodStarter())) {
        nodes.start();
        List<Node> both = List.of(hosted, nodes.node(nodes.awaitLeader()));
        double[] throughput = new double[2];
        for (int turn = 0; turn < 6; turn++) { // the first two warm up
          double measured = run(new ClosedLoop(both.get(turn % 2)::submit, OUTSTANDING_ALONE,
              GroupLoad.PAYLOAD, ClosedLoop.retries()), turn < 2 ? millis : millis / 10,
              millis / 2).throughput();
          throughput[turn % 2] += turn < 2 ? 0 : measured / 2;
        }
        results.put("one group in a host: commands/s", throughput[0]);
        results.put("single node: commands/s", throughput[1]);
        results.put("one group in a host: % of a single node", 100 * throughput[0] / throughput[1]);
      }
    }
  }

  void copies(Path directory, int size) throws Exception {
    try (Hosts hosts = Hosts.start(ManyGroups.SERVERS, directory)) {
      List<List<Node>> kinds = new ArrayList<>();
      double[] disk = new double[2];
      for (GroupSpec kind : List.of(Hosts.THREE_COPIES, Hosts.TWO_COPIES)) {
        List<Node> leaders = hosts.replicas(hosts.create(kind, size), GroupInfo::preferredLeader);
        hosts.awaitRest();
        long before = usedBytes(directory);
        int rounds = Math.max(1, STORED_COMMANDS / size);
        for (int round = 0; round < rounds; round++) {
          Hosts.submitToEach(leaders);
        }
        hosts.awaitRest();
        disk[kinds.size()] = (usedBytes(directory) - before) / ((double) rounds * size);
        kinds.add(leaders);
      }
      compare(size, "bytes on disk per command", disk);
      double[] processor = new double[2];
      for (int turn = 0; turn < 6; turn++) { // the first two warm up
        double measured = run(new GroupLoad().of(kinds.get(turn % 2), size),
            turn < 2 ? millis / 2 : millis / 10, millis / 2).cpuMicrosPerCommand();
        processor[turn % 2] += turn < 2 ? 0 : measured / 2;
      }
      compare(size, "processor microseconds per command", processor);
    }
  }

  private void compare(int size, String what, double[] threeAndTwo) {
    results.put(size, what + ", three copies", threeAndTwo[0]);
    results.put(size, what + ", two copies", threeAndTwo[1]);
    results.put(size, what + ", two in % of three", 100 * threeAndTwo[1] / threeAndTwo[0]);
  }

  private ClosedLoop.Stretch run(ClosedLoop load, long warmUp) throws InterruptedException {
    return run(load, warmUp, millis);
  }

  private static ClosedLoop.Stretch run(ClosedLoop load, long warmUp, long length)
      throws InterruptedException {
    load.begin();
    load.measure(warmUp);
    ClosedLoop.Stretch measured = load.measure(length);
    load.end();
    return measured;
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
