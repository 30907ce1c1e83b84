package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.Guice;
import com.google.inject.Injector;
import io.synod.api.node.Node;
import io.synod.api.plugin.Plugins;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import java.nio.file.Path;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CountedElectionTest {
  @TempDir Path directory;

  @Test
  void theApplicationAndItsDecoratorShareASingleton() throws Exception {
    NodeBuilder builder = Synod.node()
        .set("synod.node", "n1").set("synod.members", "n1@127.0.0.1:1")
        .set("synod.transport", "local").set("synod.data", directory.toString())
        .bindings(binder -> binder.bind(Plugins.Election.class).to(CountedElection.class));
    Injector application = Guice.createInjector(builder.nodeModule(), binder -> {
      binder.bind(StateMachine.class).to(Counter.class);
      binder.bind(LongAdder.class).toInstance(new LongAdder());
    });

    try (Node node = application.getInstance(Node.class)) {
      assertThat(node.submit(new byte[0]).toCompletableFuture().get())
          .isInstanceOf(Outcome.Applied.class);
    }

    assertThat(application.getInstance(LongAdder.class).sum()).isEqualTo(1);
  }
}
