package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.Guice;
import com.google.inject.Injector;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StartInInjectorTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir Path directory;

  @Test
  void aReplayThatAsksTheInjectorForTheNodeDoesNotHoldUpTheStart() throws Exception {
    for (long run = 1; run <= 2; run++) {
      CompletableFuture<Injector> injector = new CompletableFuture<>();
      CountingMachine machine = new CountingMachine() {
        @Override
        public byte[] apply(Context context, ByteBuffer command) {
          injector.join().getInstance(Node.class);
          return super.apply(context, command);
        }
      };
      injector.complete(Guice.createInjector(Synod.node().set("synod.node", "n1")
          .set("synod.members", "n1@127.0.0.1:1").set("synod.transport", "local")
          .set("synod.data", directory.toString()).stateMachine(machine).nodeModule()));
      CompletableFuture<Node> started = injector.thenApplyAsync(own -> own.getInstance(Node.class));

      assertThat(started).succeedsWithin(PATIENCE);
      try (Node node = started.join()) {
        Outcome outcome = node.submit(new byte[1]).toCompletableFuture().join();
        assertThat(ByteBuffer.wrap(((Outcome.Applied) outcome).result()).getLong()).isEqualTo(run);
      }
    }
  }
}
