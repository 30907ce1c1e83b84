package io.synod.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.tools.network.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of the slowest tests {@code .ci/rotation} chooses, in a small repository. */
@Tag("slow")
class RotationTest {
  private static final String TESTS = "module/src/test/java/p/";
  private static final String SECTION = "io.synod.integration.docs.Section";

  @TempDir
  private Path root;

  /** Part 1 has only the class Turn. The time for touched classes is enough for two others. */
  @BeforeEach
  void createRepository() throws Exception {
    assumeTrue(Programs.succeeds("python3", "-V"), "python3 is not installed");
    append(".ci/slowest", "400 p.Turn\n210 p.Code\n210 p.Page\n210 p.Model\n");
    for (String script : List.of(".ci/rotation", ".ci/touched.py")) {
      Files.copy(SourceTree.root().resolve(script), root.resolve(script));
    }
    append(TESTS + "Turn.java", "package p;");
    append(TESTS + "Code.java", "package p;\nimport q.Near;");
    append(TESTS + "Page.java", "package p;\nimport " + SECTION + "; Section.ONE");
    append(TESTS + "Model.java", "package p;\nPath.of(\"../docs/model\")");
    append("module/src/test/java/" + SECTION.replace('.', '/') + ".java",
        "ONE(\"docs/one.md\"), TWO(\"docs/two.md\")");
    append("module/src/main/java/q/Near.java", "package q;\nFar far;");
    git("init");
    commit("module/src/main/java/q/Far.java", "docs/one.md", "docs/two.md", "docs/model/A.tla");
  }

  @ParameterizedTest
  @CsvSource({TESTS + "Code.java, Code", "module/src/main/java/q/Far.java, Code",
      "docs/one.md, Page", "docs/model/A.tla, Model"})
  void aClassRunsIfARecentCommitTouchesItsCodeOrPage(String file, String test) throws Exception {
    commit(file);
    commit("docs/two.md", "module/src/main/java/q/Unused.java");

    assertThat(running()).containsExactly("Turn", test);
  }

  @Test
  void theNewestChangesGetTheTimeIfAllAreTouched() throws Exception {
    commit("module/src/main/java/q/Near.java");
    commit("docs/one.md");
    commit("docs/model/A.tla");
    assertThat(running()).containsExactly("Turn", "Page", "Model");
    assertThat(rotation(0)).contains("p.Code (Near.java has changed, but no time is left)");

    commit("module/src/main/java/q/Near.java");
    assertThat(running()).containsExactly("Turn", "Code", "Model");
  }

  @Test
  void aSourceArchiveRunsOnlyItsPart() throws Exception {
    commit("docs/one.md");
    Files.move(root.resolve(".git"), root.resolve("target"));

    assertThat(running()).containsExactly("Turn");
  }

  @Test
  void aSlowMachineRunsWhatEndsInTimeAndNamesTheRest() throws Exception {
    commit("docs/one.md");
    assertThat(runningAfter(50)).containsExactly("Turn", "Page");
    assertThat(runningAfter(65)).containsExactly("Turn");
    assertThat(runningAfter(70)).containsExactly("Page");
    assertThat(rotation(70)).contains("p.Turn (WARNING");
  }

  private String rotation(int minutesSpent) {
    return Programs.run("env", "CI_PART=1", "python3", root.resolve(".ci/rotation").toString(),
        root.resolve("chosen").toString(), "" + 60 * minutesSpent);
  }

  private Stream<String> running() throws IOException {
    return runningAfter(0);
  }

  private Stream<String> runningAfter(int minutes) throws IOException {
    rotation(minutes);
    List<String> chosen = Files.readAllLines(root.resolve("chosen"));
    return Stream.of("Turn", "Code", "Page", "Model").filter(name -> chosen.contains("p." + name));
  }

  private void append(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private void commit(String... files) throws IOException {
    for (String file : files) {
      append(file, "\n");
    }
    git("add .");
    git("-c user.name=test -c user.email=test@example.com commit --no-gpg-sign -m change");
  }

  private void git(String arguments) {
    Programs.run(
        Stream.concat(Stream.of("git", "-C", root.toString()), Stream.of(arguments.split(" ")))
            .toArray(String[]::new));
  }
}
