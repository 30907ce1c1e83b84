package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What the guide shows of a typed state works. */
class TypedDocumentTest {
  private static final Path DOCUMENT = Path.of("../../docs/typed.md");

  @Test
  void theExamplesInTheDocumentAreCompiled() throws IOException {
    CompiledExamples.assertAllOf(DOCUMENT);
    CompiledExamples.assertAllOf(DOCUMENT.resolveSibling("testing.md"));
    CompiledExamples.assertAllOf(DOCUMENT.resolveSibling("goals.md"));
    CompiledExamples.assertAllOf(DOCUMENT.resolveSibling("values.md"));
  }

  @Test
  void theInventoryIsThatOfTheTutorial() throws IOException {
    String source =
        Files.readString(Path.of("src/main/java/io/synod/examples/embedding/Inventory.java"));
    assertThat(Files.readString(DOCUMENT.resolveSibling("tutorial.md")))
        .contains(source.substring(source.indexOf("public record Inventory")));
  }
}
