package io.synod.integration.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.client.SynodClient;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.server.shards.Shards;
import io.synod.tools.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host whose groups together get more than its heap holds. */
@Tag("slow")
@Tag("realtime")
class SmallHostTest {
  private static final int SHARDS = 24;
  private static final byte[] KEY = {'k'};
  private static final byte[] SET = KvCodec.encode(Operation.SET, KEY, new byte[200_000]);

  @TempDir
  Path directory;

  private ServerCluster start(String state) throws Exception {
    return ServerCluster.start(1, 0, directory,
        Map.of("synod.kv.shards", "" + SHARDS, "synod.kv.state", state), 96 << 20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"heap", "disk"})
  void itTakesWritesForOneGroupAfterTheOtherAndStartsAgain(String state) throws Exception {
    try (ServerCluster host = start(state); SynodClient client = host.newClientOfHosts()) {
      for (int write = 0; write < 25 * SHARDS; write++) {
        assertThat(CounterHosts.join(client.group(Shards.name(write / 25)).submit(SET)))
            .isInstanceOf(Outcome.Applied.class);
      }
      host.kill(List.of(0));
      host.listenAgain(0);
      host.awaitShards();
      byte[] get = KvCodec.encode(Operation.GET, KEY);
      for (int shard = 0; shard < SHARDS; shard++) {
        assertThat(CounterHosts.join(client.group(Shards.name(shard)).read(get)))
            .isInstanceOfSatisfying(ReadOutcome.Answer.class,
                answer -> assertThat(answer.result().length).isGreaterThan(200_000));
      }
    }
  }
}
