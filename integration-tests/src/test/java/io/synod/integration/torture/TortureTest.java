package io.synod.integration.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.api.plugin.Plugin;
import io.synod.integration.harness.PreviousRelease;
import io.synod.tools.cluster.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code synod torture}: Synod has no finding, and a cluster that is broken on purpose has. */
@Tag("faults")
@Tag("realtime")
class TortureTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final String APPLY = "result = machine.apply(context, command);";
  private static final long MAX_MILLIS = TimeUnit.MINUTES.toMillis(15);

  @TempDir
  private Path directory;

  private record Result(int exit, JsonNode line, String err) {}

  private Result torture(String classPath, String... options) throws Exception {
    List<String> arguments = new ArrayList<>(List.of("torture", "--json"));
    arguments.addAll(List.of(options));
    try (ServerProcess process = ServerProcess.start(directory,
        ServerProcess.command(classPath, arguments.toArray(String[]::new)), Map.of())) {
      int exit = process.exitCode(MAX_MILLIS).orElseThrow();
      List<String> lines = process.out().lines().toList();
      assertThat(lines).as(process.err()).isNotEmpty();
      return new Result(
          exit, new ObjectMapper().readTree(lines.get(lines.size() - 1)), process.err());
    }
  }

  @Test
  void synodHasNoFindingUnderAllFaults() throws Exception {
    Result result = torture(CLASS_PATH);

    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.line().path("findings")).isEmpty();
    assertThat(directory.resolve("torture.html")).content().contains("<svg", "\"leader\":\"n");
  }

  /** At 500 kB/s or less, the value needs a second to reach one other node. */
  @Test
  void aLargeValueArrivesButNoFasterThanTheBandwidthAllows() throws Exception {
    Result result = torture(CLASS_PATH, "--faults", "low-bandwidth");

    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.err()).containsPattern("500 kB was written in [0-9]{4,} ms");
  }

  @Test
  void aUsersStateMachineHasNoFinding() throws Exception {
    Result result = torture(CLASS_PATH, "--minutes", "0.5", "--faults", "kill,partition",
        "--machine", TestedTickets.class.getName());

    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.line().path("operations").asInt()).isPositive();
    assertThat(result.line().path("linearizable").asBoolean()).isTrue();
  }

  @Test
  void anUpgradeFromThePreviousFormatHasNoFinding() throws Exception {
    Result result = torture(CLASS_PATH, "--minutes", "1", "--faults", "kill,partition",
        "--upgrade-from", PreviousRelease.classPath());

    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.err()).contains("upgrade of n4");
  }

  @Test
  void aStorageThatAcknowledgesBeforeItForcesIsFound() throws Exception {
    Result result = torture(CLASS_PATH + File.pathSeparator + brokenPlugins(), "--minutes", "0.1",
        "--faults", "kill-all", "-D", "synod.storage=forgetful");

    assertThat(result.exit()).as(result.err()).isEqualTo(1);
    assertThat(result.line().path("findings")).isNotEmpty();
  }

  @Test
  void aServiceThatNeedsTooLongIsFound() throws Exception {
    Result result = torture(CLASS_PATH, "--minutes", "0.1", "--recovery-timeout", "1",
        "--faults", "kill", "-D", "synod.election.timeout=60s",
        "-D", "synod.election.timeout-max=60s");

    assertThat(result.exit()).as(result.err()).isEqualTo(1);
    assertThat(result.line().path("findings").toString()).contains("was not healthy in time after");
  }

  /** Acceptors that start grant nothing until the longest lease is over. */
  @Test
  void aLongInterruptionIsFound() throws Exception {
    Result result = torture(CLASS_PATH, "--faults", "kill-all", "-D", "synod.election=lease",
        "-D", "synod.election.lease=45s", "-D", "synod.election.timeout-max=60s");

    assertThat(result.exit()).as(result.err()).isEqualTo(1);
    assertThat(result.line().path("findings").toString()).contains("could change nothing for");
  }

  @Test
  void aLongInterruptionCanBeAllowed() throws Exception {
    Result result = torture(CLASS_PATH, "--allow-slow", "--faults", "kill-all",
        "-D", "synod.election=lease", "-D", "synod.election.lease=45s",
        "-D", "synod.election.timeout-max=60s", "--recovery-timeout", "60");

    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.line().path("findings").toString()).contains("could change nothing for");
  }

  @Test
  void anOverloadedServiceThatRejectsNothingIsFound() throws Exception {
    Result result = torture(CLASS_PATH, "--faults", "overload",
        "-D", "synod.replication.max-waiting=10000");

    assertThat(result.exit()).as(result.err()).isEqualTo(1);
    assertThat(result.line().path("findings").toString()).contains("rejected nothing");
  }

  private static Stream<Arguments> brokenBuilds() {
    return Stream.of(
        arguments("stale reads", "not linearizable",
            new BrokenBuild(
                "modules/replication/src/main/java/io/synod/replication/read/ReadService.java",
                "case LINEARIZABLE -> confirmed.add(read);",
                "case LINEARIZABLE -> indexed.add(read);")),
        arguments("a command is applied twice", "took effect more than once",
            apply("machine.apply(this, command.duplicate()); " + APPLY)),
        arguments("an acknowledged command is not applied", "acknowledged changes are missing",
            apply("if (instance.number() % 20 == 0) return new Outcome.Applied(instance,"
                + " \":1\\r\\n\".getBytes()); " + APPLY)),
        arguments("a rejected command is applied", "although they were rejected",
            apply(APPLY + " if (instance.number() % 20 == 0)"
                + " return new Outcome.Rejected(Reason.STATE_MACHINE, \"\");")),
        arguments("replicas apply different commands", "the replicas differ",
            apply("if (Math.random() < 0.1) return new Outcome.Applied(instance,"
                + " \":1\\r\\n\".getBytes()); " + APPLY)),
        arguments("nodes end", "has stopped",
            apply("if (instance.number() == 50) Runtime.getRuntime().halt(3); " + APPLY)));
  }

  private static BrokenBuild apply(String wrong) {
    return new BrokenBuild(
        "modules/replication/src/main/java/io/synod/replication/apply/Applier.java", APPLY, wrong);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("brokenBuilds")
  void aBrokenBuildIsFound(String what, String finding, BrokenBuild build) throws Exception {
    Result result = torture(build.classPath(directory), "--allow-slow",
        "--minutes", "0.5", "--clients", "16", "--faults", "partition");

    assertThat(result.exit()).as(result.err()).isEqualTo(1);
    assertThat(result.line().path("findings").toString()).as(what).contains(finding);
  }

  /** A directory for the class path that names the broken plugin. */
  private Path brokenPlugins() throws IOException {
    Path services = Files.createDirectories(directory.resolve("plugins/META-INF/services"));
    Files.writeString(
        services.resolve(Plugin.class.getName()), ForgetfulStoragePlugin.class.getName());
    return directory.resolve("plugins");
  }
}
