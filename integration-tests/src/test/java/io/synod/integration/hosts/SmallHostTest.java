package io.synod.integration.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupSpec;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.client.SynodClient;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.server.shards.Shards;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.cluster.ServerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host whose groups together get more than its heap holds. */
@Tag("slow")
class SmallHostTest {
  private static final int SHARDS = 40;
  private static final byte[] KEY = {'k'};
  private static final long HEAP = 96 << 20;
  private static final byte[] SET = KvCodec.encode(Operation.SET, KEY, new byte[100]);
  /** Fills the log, but not the state. */
  private static final byte[] LARGE = KvCodec.encode(Operation.SETNX, KEY, new byte[1_000_000]);

  @TempDir
  Path directory;

  private ServerCluster start(String state) throws Exception {
    return ServerCluster.start(1, 0, directory,
        Map.of("synod.kv.shards", "" + SHARDS, "synod.kv.state", state), HEAP);
  }

  @ParameterizedTest
  @ValueSource(strings = {"heap", "disk"})
  void itTakesWritesForOneGroupAfterTheOtherAndStartsAgain(String state) throws Exception {
    try (ServerCluster host = start(state); SynodClient client = host.newClientOfHosts()) {
      for (int shard = 0; shard < SHARDS; shard++) {
        for (byte[] command : List.of(SET, LARGE, LARGE, LARGE)) {
          assertThat(CounterHosts.join(client.group(Shards.name(shard)).submit(command)))
              .isInstanceOf(Outcome.Applied.class);
        }
      }
      host.kill(List.of(0));
      host.listenAgain(0);
      host.awaitShards();
      byte[] get = KvCodec.encode(Operation.GET, KEY);
      for (int shard = 0; shard < SHARDS; shard++) {
        assertThat(CounterHosts.join(client.group(Shards.name(shard)).read(get)))
            .isInstanceOfSatisfying(ReadOutcome.Answer.class,
                answer -> assertThat(answer.result().length).isBetween(100, 200));
      }
    }
  }

  @Test
  void groupsWithoutAQuorumShareTheRoomForRequestsAndLeaveSome() throws Exception {
    try (ServerProcess program = ServerProcess.startHere(
        directory, ServerProcess.measured(HEAP, Flood.class, directory.toString()))) {
      assertThat(program.exitCode(120_000)).as(program.err()).hasValue(0);
    }
  }

  /** Needs a process with a small heap. */
  static final class Flood {
    private Flood() {}

    public static void main(String[] args) throws Exception {
      try (CounterHosts hosts = new CounterHosts(Path.of(args[0]), 2)) {
        hosts.start(1, 2);
        CounterHosts.join(hosts.any().create(
            GroupSpec.named("alone").on(List.of(CounterHosts.name(1)))));
        List<Node> stuck = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
          CounterHosts.join(hosts.host(1).create(GroupSpec.named("g" + i).copies(2)));
          stuck.add(CounterHosts.join(hosts.host(1).replica("g" + i)).orElseThrow());
        }
        hosts.stop(2);
        List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
          outcomes.add(stuck.get(i % stuck.size()).submit(new byte[100_000]).toCompletableFuture());
        }
        hosts.assertCountTo(1, List.of("alone"));
        assertThat(outcomes.stream().map(outcome -> "" + outcome.getNow(null))
            .filter(text -> text.contains("wait at the host"))).hasSizeGreaterThan(700);
      }
    }
  }
}
