package io.synod.tools.bench.disk;

import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.bench.peers.Comparison;
import io.synod.tools.cluster.ServerProcess;
import io.synod.tools.scenario.Fork;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs three processes of SOFAJRaft, whose leader makes the load itself. Blocks. */
public record JraftWrites(String classPath) {
  /** The name of the value that the leader sends. */
  public static final String RESULT = "writes/s";

  private static final String MAIN = "io.synod.benchmarks.jraft.DiskNode";
  private static final Duration LATE = Duration.ofMinutes(2);

  static JraftWrites built() throws IOException {
    return new JraftWrites(Optional.ofNullable(Comparison.built().get("jraft")).orElseThrow(() ->
        CommandFailedException.usage("--peers: SOFAJRaft is not built; ./synod builds it")));
  }

  double measure(Run run, int seconds) throws IOException, InterruptedException {
    run.show("writing to SOFAJRaft for " + seconds + " s");
    List<String> peers = NodeAddresses.free(3).stream().map(own -> "" + own.listen()).toList();
    List<ServerProcess> nodes = new ArrayList<>();
    for (String peer : peers) {
      nodes.add(run.own(ServerProcess.start(run.part().directory(),
          ServerProcess.measured(SmallWrites.HEAP_BYTES, classPath, MAIN, peer,
              String.join(",", peers), "" + seconds), Map.of())));
    }
    Wait.until(LATE.plusSeconds(seconds), 100,
        () -> !nodes.stream().allMatch(ServerProcess::isAlive));
    String output = nodes.stream().map(ServerProcess::out).collect(Collectors.joining("\n"));
    return Fork.read(output, 0).stream().findFirst().map(row -> row.number(RESULT))
        .orElseThrow(() -> CommandFailedException.failed("SOFAJRaft has no result: "
            + nodes.stream().flatMap(node -> node.err().lines().limit(5)).toList()));
  }
}
