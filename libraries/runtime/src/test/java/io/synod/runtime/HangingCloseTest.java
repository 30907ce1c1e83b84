package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.node.Node;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is closed while its state machine, which keeps its state on disk, does not return. */
@Tag("slow")
class HangingCloseTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir Path directory;
  private final CountingMachine counter = new CountingMachine();

  private final class OnDisk implements DiskStateMachine {
    @Override
    public void open(Path files) {}

    @Override
    public Remainder snapshotFiles(Path target) {
      return Remainder.NONE;
    }

    @Override
    public void close() {}

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return counter.apply(context, command);
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return counter.query(query);
    }
  }

  private Node start() throws Exception {
    return Synod.node().set("synod.node", "n1").set("synod.members", "n1@localhost:9912")
        .set("synod.transport", "local").set("synod.data", directory.toString())
        .stateMachine(new OnDisk()).start();
  }

  @Test
  void allStagesCompleteAndTheStoreStaysLockedUntilTheMachineReturns() throws Exception {
    Node node = start();
    CompletionStage<Outcome> open = node.submit("hold".getBytes(StandardCharsets.US_ASCII));
    counter.holding.await();

    try {
      node.close();

      assertThat(node.stopped()).succeedsWithin(PATIENCE);
      assertThat(open).succeedsWithin(PATIENCE).isInstanceOf(Outcome.Indeterminate.class);
      assertThatThrownBy(this::start)
          .isInstanceOf(StorageException.class).hasMessageContaining(directory.toString());
    } finally {
      counter.release.countDown();
    }
    await().atMost(PATIENCE).ignoreException(StorageException.class)
        .untilAsserted(() -> start().close());
  }
}
