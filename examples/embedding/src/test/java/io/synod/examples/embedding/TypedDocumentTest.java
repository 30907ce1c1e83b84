package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What docs/typed.md shows works. */
class TypedDocumentTest {
  private static final Path DOCUMENT = Path.of("../../docs/typed.md");

  @Test
  void theExamplesInTheDocumentAreCompiled() throws IOException {
    CompiledExamples.assertAllOf(DOCUMENT);
  }

  @Tag("slow")
  @Test
  void theCommandsStartThreeNodes(@TempDir Path directory) throws Exception {
    String document = Files.readString(DOCUMENT);
    Matcher settings = Pattern.compile("```properties\n(.*?)```", Pattern.DOTALL).matcher(document);
    assertThat(settings.find()).isTrue();
    Files.writeString(directory.resolve("shop.properties"), settings.group(1)
        .replaceAll("n1@.*", CounterExampleTest.freeAddresses()));
    String commands = document.lines().filter(line -> line.startsWith("SYNOD_NODE="))
        .map(line -> line.replace("java -cp 'target/classes:target/dependency/*'",
            "timeout 60 java -cp '" + System.getProperty("java.class.path") + "'"))
        .collect(Collectors.joining("\n", "", "\nwait"));
    Process shell = new ProcessBuilder("bash", "-c", commands).directory(directory.toFile())
        .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try (BufferedReader output = shell.inputReader()) {
      assertThat(output.lines().anyMatch("8 reserved, 2 free"::equals)).isTrue();
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
  }
}
