package io.synod.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A line of checks.txt. */
record ModelCheck(String module, String scenario, String brokenRule, boolean large) {

  static Stream<ModelCheck> all() throws IOException {
    return Files.readAllLines(Tlc.MODEL.resolve("checks.txt")).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#")).map(line -> {
          String[] words = line.split(" +");
          return new ModelCheck(words[0], words[1], words[2], line.endsWith(" large"));
        });
  }

  void passesIn(Path directory) throws Exception {
    Tlc.Result result = Tlc.run("check", directory, List.of(module, scenario, brokenRule));
    assertThat(result.output()).contains(" passed, 0 failed");
    assertThat(result.exitCode()).isZero();
  }
}
