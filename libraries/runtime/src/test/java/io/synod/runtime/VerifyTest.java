package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Node;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateComparison;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class VerifyTest {
  @TempDir Path directory;

  @Test
  void commandsGoOnWhileTheStateIsHashed() throws Exception {
    CompletableFuture<Void> hashing = new CompletableFuture<>();
    CompletableFuture<Void> held = new CompletableFuture<>();
    CountingMachine machine = new CountingMachine() {
      @Override
      public Optional<LogicalState> logicalState(Context context) {
        return Optional.of(new LogicalState("7", out -> {
          hashing.complete(null);
          held.join();
          out.write(new byte[] {'a', 'b', 'c'});
        }));
      }
    };
    try (Node node = Synod.node().set("synod.node", "n1").set("synod.cluster", "verify")
        .set("synod.members", "n1@localhost:1").set("synod.transport", "local")
        .set("synod.data", directory.toString()).stateMachine(machine).start()) {
      CompletableFuture<StateComparison> result = node.verify().toCompletableFuture();
      hashing.get();

      assertThat(node.submit(new byte[0]).toCompletableFuture().get())
          .isInstanceOf(Outcome.Applied.class);
      held.complete(null);

      assertThat(result.get().hashes().values()).containsExactly(new StateComparison.Hash(
          "7", "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"));
    }
  }
}
