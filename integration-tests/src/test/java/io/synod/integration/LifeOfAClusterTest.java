package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Incrementers;
import io.synod.integration.harness.ThisJvm;
import io.synod.integration.harness.Waiting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The main promises with real processes, sockets and files, cheap enough for every build. */
class LifeOfAClusterTest {
  private static final int NEWCOMER = 3;

  @Test
  void aKillASwapOfTheStorageAndAChangeOfMembersLoseNoCommand(@TempDir Path directory) {
    try (Cluster cluster = Cluster.started(directory, Map.of());
        Incrementers load = new Incrementers(cluster, "life", 2)) {
      int killed = cluster.awaitLeader();
      load.awaitMore();
      load.during(() -> cluster.kill(killed));

      synod("storage", "convert", "--config", Cluster.file(killed).toString(),
          "-D", "synod.data=" + cluster.data(killed), "--to", "rocksdb");
      cluster.launch(killed, Map.of("synod.storage", "rocksdb"));
      cluster.start(NEWCOMER);
      Waiting.eventually(() -> assertThat(cluster.isReady(killed)).isTrue());

      int leaving = (killed + 1) % Cluster.SIZE;
      int staying = (killed + 2) % Cluster.SIZE;
      synod("members", "--server", cluster.admin(staying),
          "replace", Cluster.id(leaving), cluster.seats(NEWCOMER));
      Waiting.eventually(() -> assertThat(cluster.get(staying, "/members")
          .findValuesAsText("storage")).containsExactlyInAnyOrder("file", "file", "rocksdb"));

      // Now each command needs the votes of the converted store and of the new member.
      cluster.members(List.of(killed, NEWCOMER));
      load.during(() -> cluster.kill(leaving, staying));
      load.endAndCheck();
    }
  }

  private static void synod(String... arguments) {
    ChildProcess.Result result = ThisJvm.synod(arguments);
    assertThat(result.exit()).as("%s", result).isZero();
  }
}
