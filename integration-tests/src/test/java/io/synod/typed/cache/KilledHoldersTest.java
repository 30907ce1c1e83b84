package io.synod.typed.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.client.SynodClient;
import io.synod.integration.harness.ChildProcess;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.ServerProcess;
import io.synod.typed.TypedClient;
import io.synod.typed.blocks.Counters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes and a holder in processes of their own. */
@Tag("slow")
class KilledHoldersTest {
  private static final Counters.Value VALUE = new Counters.Value("a");
  /** Longer than the start of a cluster, from which on it is counted again. */
  private static final Leases.Terms TERMS = new Leases.Terms(Duration.ofSeconds(20), 1, 10);
  private static final Counters.Add ADD = new Counters.Add("a", 1);

  @TempDir
  private Path directory;
  private final List<ServerProcess> processes = new ArrayList<>();
  private final String addresses = FreePorts.find(3).stream().map(port -> "127.0.0.1:" + port)
      .collect(Collectors.joining(","));

  /** The arguments are the addresses, and the name of a node or "holder". */
  public static final class Program {
    private Program() {}

    public static void main(String[] args) throws Exception {
      if (args[1].equals("holder")) {
        LeaseClient<Tally> cache = cache(connect(args[0]));
        await().forever().until(() -> {
          CompletableFuture<Long> read = cache.queryAsync(VALUE).toCompletableFuture();
          Files.writeString(Path.of((read.isDone() ? "cached " : "asked ") + read.get()), "");
          return false;
        });
      }
      Synod.node().set("synod.cluster", "cache").set("synod.node", args[1])
          .set("synod.members", "n1@%s,n2@%s,n3@%s".formatted((Object[]) args[0].split(",", -1)))
          .set("synod.data", args[1]).stateMachine(Tally.machine(TERMS)).start();
    }
  }

  private static SynodClient connect(String addresses) {
    var builder = SynodClient.builder("cache");
    Stream.of(addresses.split(",", -1)).forEach(builder::node);
    return builder.build();
  }

  private static LeaseClient<Tally> cache(SynodClient client) {
    return new LeaseClient<>(Tally.TYPES, client::submit, client::read);
  }

  private ServerProcess start(String name) {
    ServerProcess process = ServerProcess.start(directory, ServerProcess.program(
        System.getProperty("java.class.path"), Program.class.getName(), addresses, name), Map.of());
    processes.add(process);
    return process;
  }

  private void startNodes(TypedClient<Tally> plain) {
    List.of("n1", "n2", "n3").forEach(this::start);
    await().atMost(ChildProcess.TIMEOUT).ignoreExceptions().until(() -> plain.query(VALUE) >= 0);
  }

  @AfterEach
  void stop() {
    processes.forEach(ServerProcess::close);
  }

  @Test
  void theLeaseOfAKilledHolderSurvivesAKillOfAllNodesAndIsThenWaitedOut() {
    try (SynodClient client = connect(addresses); LeaseClient<Tally> writer = cache(client)) {
      TypedClient<Tally> plain = new TypedClient<>(Tally.TYPES, client::submit, client::read);
      startNodes(plain);
      ServerProcess holder = start("holder");
      await().atMost(ChildProcess.TIMEOUT).until(() -> Files.exists(directory.resolve("cached 0")));
      assertThat(writer.submit(ADD)).isEqualTo(1);
      await().atMost(ChildProcess.TIMEOUT).until(() -> Files.exists(directory.resolve("cached 1")));

      holder.kill();
      processes.forEach(ServerProcess::kill);
      startNodes(plain);

      assertThat(client.submit(Tally.TYPES.encode(ADD)).toCompletableFuture().join()).asString()
          .contains("may have cached");
      assertThat(plain.submitAsync(ADD)).succeedsWithin(ChildProcess.TIMEOUT).isEqualTo(2L);
    }
  }
}
