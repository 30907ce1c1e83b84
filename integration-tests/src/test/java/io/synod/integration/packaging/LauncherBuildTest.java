package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.ShellWords;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When {@code ./synod} builds, and what it keeps. Scripts stand in for Maven, git and Java. */
class LauncherBuildTest {
  private static final String SOURCE = "api/src/main/A.java";

  @TempDir
  private Path directory;
  private Path checkout;

  @BeforeEach
  void buildOnce() throws Exception {
    checkout = Files.createDirectory(directory.resolve("synod 2"));
    program("java", "echo java \"$@\"");
    program("git", "cat .git");
    program("mvn", """
        if [ -e broken ]; then echo 'cannot find symbol'; exit 1; fi
        mkdir -p apps/tools/target/quick/lib
        case "$*" in *-Pbenchmarks*) mkdir -p apps/benchmarks/ratis/target/quick/lib; esac
        cd apps/tools/target/quick && touch synod-tools.jar jvm-options.sh
        """);
    run("cp " + ShellWords.root() + "/synod . && mkdir -p api/src/{main,test}");
    run("touch .git pom.xml " + SOURCE + " && find . -exec touch -t 200001010000 {} +");
    assertThat(run("./synod demo")).contains("building synod", "io.synod.server.Main demo");
    // Some file systems keep only whole seconds.
    run("touch -t 200101010000 target/launch/current");
  }

  private void program(String name, String script) throws IOException {
    Path file = Files.createDirectories(directory.resolve("bin")).resolve(name);
    assertThat(Files.writeString(file, "#!/bin/sh\n" + script).toFile().setExecutable(true))
        .isTrue();
  }

  private String run(String script) throws InterruptedException {
    try (ServerProcess bash = ServerProcess.start(checkout, List.of("bash", "-ec", script), Map.of(
        "JAVA_HOME", directory.toString(), "PATH", directory + "/bin:" + System.getenv("PATH")))) {
      assertThat(bash.exitCode(ChildProcess.TIMEOUT.toMillis())).as(bash.err()).hasValue(0);
      return bash.err() + bash.out();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"touch " + SOURCE, "rm " + SOURCE, "touch pom.xml", "echo other >.git"})
  void aChangeOfTheProductIsBuiltOnce(String change) throws Exception {
    assertThat(run(change + "; ./synod; ./synod")).containsOnlyOnce("building synod");
  }

  @Test
  void aChangeOfTestsOrPagesIsNotBuilt() throws Exception {
    assertThat(run("touch api/src/test/ATest.java README.md; ./synod")).doesNotContain("building");
  }

  @Test
  void aFailedBuildStartsNothingAndIsTriedAgain() throws Exception {
    assertThat(run("touch broken pom.xml; ./synod || echo exit $?"))
        .contains("cannot find symbol", "exit 2").doesNotContain("io.synod.server.Main");
    assertThat(run("rm broken; ./synod")).contains("building synod");
  }

  @Test
  void onlyBuildsBeforeTheLastThreeAreDeleted() throws Exception {
    run("mkdir ../synod target/launch/0.{1,2,3}; touch pom.xml; ./synod");
    assertThat(run("ls -d target/launch/*/").lines()).hasSize(3).contains("target/launch/0.3/");
    assertThat(directory.resolve("synod")).as("the path up to its blank").exists();
  }

  @Test
  void otherSystemsAreBuiltOnceForAComparison() throws Exception {
    assertThat(run("./synod bench")).doesNotContain("building");
    assertThat(run("./synod bench --peers; ./synod bench --peers"))
        .containsOnlyOnce("building the other systems").contains("-Dsynod.benchmarks=");
  }
}
