package io.synod.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The invariants of the models in "docs/model" hold, and need each of the rules. */
class ModelCheckTest {
  private static final Pattern RULE = Pattern.compile("(?:Holds\\(|Broken [=#] )\"(\\w+)\"");

  static Stream<ModelCheck> checks() throws IOException {
    return ModelCheck.all().filter(check -> !check.large());
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("checks")
  void theInvariantHoldsUnlessARuleIsBroken(ModelCheck check, @TempDir Path directory)
      throws Exception {
    check.passesIn(directory);
  }

  @Test
  void everyRuleOfAModelIsBrokenOnce() throws IOException {
    Set<String> rules = new TreeSet<>(Set.of("none"));
    try (DirectoryStream<Path> models = Files.newDirectoryStream(Tlc.MODEL, "*.tla")) {
      for (Path model : models) {
        RULE.matcher(Files.readString(model)).results().forEach(rule -> rules.add(rule.group(1)));
      }
    }

    assertThat(checks().map(ModelCheck::brokenRule)).hasSameElementsAs(rules);
  }
}
