package io.synod.tools.bench.disk;

import io.synod.server.cli.CommandFailedException;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.bench.peers.Comparison;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs three processes of SOFAJRaft, whose leader makes the load itself. Blocks. */
public record JraftWrites(String classPath) {
  /** Begins the line in which the leader gives its writes a second. */
  public static final String RESULT = "writes/s ";

  private static final String MAIN = "io.synod.benchmarks.jraft.DiskNode";
  private static final Duration LATE = Duration.ofMinutes(2);

  static JraftWrites built() throws IOException {
    return new JraftWrites(Optional.ofNullable(Comparison.built().get("jraft")).orElseThrow(() ->
        CommandFailedException.usage("--peers: SOFAJRaft is not built; ./synod builds it")));
  }

  double measure(Path directory, int seconds) throws IOException, InterruptedException {
    List<String> peers = NodeAddresses.free(3).stream().map(own -> "" + own.listen()).toList();
    List<ServerProcess> nodes = new ArrayList<>();
    try {
      for (String peer : peers) {
        nodes.add(ServerProcess.start(Files.createTempDirectory(directory, "jraft"),
            ServerProcess.measured(SmallWrites.HEAP_BYTES, classPath, MAIN, peer,
                String.join(",", peers), "" + seconds), Map.of()));
      }
      Wait.until(LATE.plusSeconds(seconds), 100,
          () -> !nodes.stream().allMatch(ServerProcess::isAlive));
      return nodes.stream().flatMap(node -> node.out().lines())
          .filter(line -> line.startsWith(RESULT)).findFirst()
          .map(line -> Double.valueOf(line.substring(RESULT.length())))
          .orElseThrow(() -> CommandFailedException.failed("SOFAJRaft has no result: "
              + nodes.stream().flatMap(node -> node.err().lines().limit(5)).toList()));
    } finally {
      nodes.forEach(ServerProcess::close);
    }
  }
}
