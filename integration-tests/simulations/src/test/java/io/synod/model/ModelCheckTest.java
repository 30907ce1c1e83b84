package io.synod.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The list for "docs/model/check" shows that the invariants need each rule of the models. */
class ModelCheckTest {
  private static final Pattern RULE = Pattern.compile("(?:Holds\\(|Broken [=#] )\"(\\w+)\"");

  @Test
  void everyRuleOfAModelIsBrokenOnce() throws IOException {
    Set<String> rules = new TreeSet<>(Set.of("none"));
    try (DirectoryStream<Path> models = Files.newDirectoryStream(Tlc.MODEL, "*.tla")) {
      for (Path model : models) {
        RULE.matcher(Files.readString(model)).results().forEach(rule -> rules.add(rule.group(1)));
      }
    }

    assertThat(Files.readAllLines(Tlc.MODEL.resolve("checks.txt")))
        .filteredOn(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(line -> line.split(" +")[2]).hasSameElementsAs(rules);
  }
}
