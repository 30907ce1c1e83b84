package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RedisDocumentTest {
  private static final Pattern NAME = Pattern.compile("`([A-Z]+)`");

  @Test
  void theTableListsAllCommandsAndNoOthers() throws IOException {
    String page = Files.readString(Path.of("../../docs/redis.md"));
    String table = page.substring(page.indexOf("| commands |"), page.indexOf("## Locks"));
    List<String> listed = table.lines().filter(line -> line.startsWith("| `"))
        .flatMap(row -> NAME.matcher(row.split("\\|")[1]).results())
        .map((MatchResult name) -> name.group(1)).toList();
    assertThat(listed).containsExactlyInAnyOrderElementsOf(
        Command.list().stream().map(Command::name).toList());
  }
}
