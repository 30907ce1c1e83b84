package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.examples.embedding.MeasuredStoragePlugin.DiskTimes;
import io.synod.runtime.Synod;
import java.nio.file.Path;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MeasuredStoragePluginTest {
  @TempDir Path directory;

  @Test
  void theApplicationReceivesTheDiskTimes() throws Exception {
    LongAdder nanos = new LongAdder();
    try (Node node = Synod.node()
        .set("synod.node", "n1").set("synod.members", "n1@127.0.0.1:1")
        .set("synod.transport", "local").set("synod.data", directory.toString())
        .set("synod.storage", "measured")
        .bindings(binder -> binder.bind(DiskTimes.class).toInstance(nanos::add))
        .stateMachine(new Counter()).start()) {
      assertThat(node.submit(new byte[0]).toCompletableFuture().get())
          .isInstanceOf(Outcome.Applied.class);
    }
    assertThat(nanos.sum()).isPositive();
  }
}
