package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.synod.integration.harness.Examples;
import io.synod.server.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The documented commands exist, and a test runs each of them. */
class DocumentedCommandsTest {
  private static final Pattern VARIABLE = Pattern.compile("(\\w+)=(\"[^\"]*\"|'[^']*'|\\S+)");
  private static final Pattern USE = Pattern.compile("\\$(\\w+)");
  private static final String SYNOD = "./synod ";
  /** These take long, and each has a test of its own. On pages they are only parsed. */
  private static final String LONG = "\\./synod (bench|compare|demo|figures|play|torture)\\b.*";
  private static final CommandLine PARSER = Main.commandLine();

  static List<Path> pages() {
    return DocumentedCommands.pages();
  }

  /** Also those that a test replaces to make a run shorter. */
  @Tag("slow")
  @ParameterizedTest
  @MethodSource("pages")
  void allOptionsExist(Path page) {
    Map<String, String> variables = new LinkedHashMap<>();
    for (String line : DocumentedCommands.of(page)) {
      int begin = line.indexOf(SYNOD);
      if (begin < 0) {
        VARIABLE.matcher(line).results().forEach(set ->
            variables.put(set.group(1), set.group(2).replaceAll("['\"]", "")));
        continue;
      }
      String command = line.substring(begin + SYNOD.length()).replaceAll(" +([#|&]|2>).*", "");
      String expanded = USE.matcher(command).replaceAll(use ->
          Matcher.quoteReplacement(variables.getOrDefault(use.group(1), "unknown")));
      assertThatCode(() -> PARSER.parseArgs(expanded.split(" +")))
          .as(line).doesNotThrowAnyException();
    }
  }

  /** The text names commands without all arguments, or with placeholders such as FILE. */
  @Tag("slow")
  @ParameterizedTest
  @MethodSource("pages")
  void namedCommandsExist(Path page) {
    for (String command : DocumentedCommands.named(page)) {
      try {
        PARSER.parseArgs(command.split(" +"));
      } catch (ParameterException e) {
        assertThat(e).as(command).isNotInstanceOf(UnmatchedArgumentException.class);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void eachPartWithCommandsIsASection(Path file) {
    String page = Examples.root().relativize(file).toString();
    assertThat(DocumentedCommands.sections(page).keySet())
        .filteredOn(heading -> !DocumentedCommands.below(page, heading).isEmpty())
        .as("add a Section and its test, or mark a block without commands as ```text")
        .containsExactlyInAnyOrderElementsOf(Stream.of(Section.values())
            .filter(section -> section.page.equals(page)).map(section -> section.heading).toList());
  }

  @Test
  void eachSectionHasATest() throws IOException {
    StringBuilder tests = new StringBuilder();
    try (Stream<Path> files = Files.list(Path.of("src/test/java/io/synod/integration/docs"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        tests.append(Files.readString(file));
      }
    }
    assertThat(Section.values())
        .filteredOn(section -> !section.commands().stream().allMatch(line -> line.matches(LONG)))
        .allMatch(section -> tests.indexOf("Section." + section + ".commands(") >= 0);
  }
}
