package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the Java code of a page with the sources that the build compiles. */
final class CompiledExamples {
  private static final List<Path> SOURCES =
      List.of(Path.of("src"), Path.of("../../libraries/typed/src"));
  private static final Pattern EXAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

  private CompiledExamples() {}

  /** Each block is in a source file; only its indent differs. */
  static void assertAllOf(Path page) throws IOException {
    StringBuilder code = new StringBuilder();
    for (Path sources : SOURCES) {
      try (Stream<Path> files = Files.walk(sources)) {
        for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
          code.append(withoutIndent(Files.readString(file)));
        }
      }
    }
    List<String> examples = EXAMPLE.matcher(Files.readString(page)).results()
        .map(example -> withoutIndent(example.group(1))).toList();
    assertThat(examples).isNotEmpty().allMatch(example -> code.indexOf(example) >= 0);
  }

  private static String withoutIndent(String text) {
    return text.lines().map(String::strip).collect(Collectors.joining("\n", "", "\n"));
  }
}
