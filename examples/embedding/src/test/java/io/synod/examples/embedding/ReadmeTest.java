package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Node;
import io.synod.runtime.Synod;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.StateClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example of the README works. */
class ReadmeTest {
  record Visits(Map<String, Long> pages) {}

  record Visit(String page) implements Command<Visits, Long> {
    @Override public Long apply(Visits visits, Context context) {
      return visits.pages().merge(page, 1L, Long::sum);
    }
  }

  @Test
  void theExampleIsCompiled() throws IOException {
    CompiledExamples.assertAllOf(Path.of("../../README.md"));
  }

  @Test
  void theExampleCountsAVisit(@TempDir Path directory) throws Exception {
    Path file = Files.write(directory.resolve("n1.properties"), List.of("synod.node = n1",
        "synod.members = " + CounterExampleTest.freeAddresses().split(",")[0],
        "synod.data = " + directory.resolve("data")));

    var types = Types.of(1, Visits.class).add(2, Visit.class);
    var machine = new TypedStateMachine<>(types, new Visits(Map.of()));
    Node node = Synod.node().configuration(file).stateMachine(machine).start();
    long count = StateClient.of(types, node).submit(new Visit("/home"));
    node.close();

    assertThat(count).isEqualTo(1);
  }
}
