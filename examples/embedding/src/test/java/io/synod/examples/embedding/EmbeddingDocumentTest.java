package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.junit.SynodCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What docs/embedding.md shows works. */
class EmbeddingDocumentTest {
  @RegisterExtension
  static final SynodCluster CLUSTER = SynodCluster.of(Counter::new);

  @Test
  void theExamplesInTheDocumentAreCompiled() throws IOException {
    CompiledExamples.assertAllOf(Path.of("../../docs/embedding.md"));
  }

  @Test
  void aStaleReadAtAnotherNodeShowsTheCommand() {
    Node node = CLUSTER.node("n1");
    Node other = CLUSTER.node("n2");
    byte[] command = {};
    byte[] query = {};
    long count = 0;

    Outcome outcome = node.submit(command).toCompletableFuture().join();
    if (outcome instanceof Outcome.Applied applied) {
      count = ByteBuffer.wrap(applied.result()).getLong();
    }
    assertThat(count).as("after %s", outcome).isEqualTo(1);

    Outcome.Applied applied = (Outcome.Applied) outcome;
    ReadOutcome read =
        other.read(ReadMode.STALE, applied.instance(), query).toCompletableFuture().join();
    assertThat(read).isInstanceOfSatisfying(ReadOutcome.Answer.class,
        answer -> assertThat(answer.result()).isEqualTo(Counter.bytes(1)));
  }
}
