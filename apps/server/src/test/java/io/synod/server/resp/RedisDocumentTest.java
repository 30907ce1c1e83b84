package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RedisDocumentTest {
  private static final Pattern NAME = Pattern.compile("`([A-Z]+)`");
  /** A text that begins with a word in capitals, where an error is made or returned. */
  private static final Pattern ERROR_IN_SOURCE = Pattern.compile(
      "(?:[eE]rror\\(|Exception\\(|refuse\\(|-> |: |\\? )\"([A-Z]{3,}) ");
  private static final Path PAGE = Path.of("../../docs/redis.md");

  @Test
  void theTableListsAllCommandsAndNoOthers() throws IOException {
    String page = Files.readString(PAGE);
    String table = page.substring(page.indexOf("| commands |"), page.indexOf("## Locks"));
    List<String> listed = table.lines().filter(line -> line.startsWith("| `"))
        .flatMap(row -> NAME.matcher(row.split("\\|")[1]).results())
        .map((MatchResult name) -> name.group(1)).toList();
    assertThat(listed).containsExactlyInAnyOrderElementsOf(
        Command.list(true).stream().map(Command::name).toList());
  }

  @Test
  void theTableListsAllErrorsAndNoOthers() throws IOException {
    Set<String> sent = new TreeSet<>();
    for (String directory : List.of("resp", "kv")) {
      try (Stream<Path> files = Files.list(Path.of("src/main/java/io/synod/server", directory))) {
        for (Path file : files.toList()) {
          ERROR_IN_SOURCE.matcher(Files.readString(file)).results()
              .forEach(error -> sent.add("`-" + error.group(1) + "`"));
        }
      }
    }
    assertThat(Files.readAllLines(PAGE).stream().filter(line -> line.startsWith("| `-"))
        .flatMap(row -> Stream.of(row.split("\\|")[1].strip().split(", "))))
        .containsExactlyInAnyOrderElementsOf(sent);
  }
}
