package io.synod.integration.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.integration.harness.GrpcExample;
import io.synod.integration.harness.PreviousRelease;
import io.synod.integration.harness.SqliteExample;
import io.synod.integration.packaging.ThisBuild;
import io.synod.tools.cluster.ServerProcess;
import io.synod.tools.torture.cluster.Sandbox;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code synod torture}: Synod has no finding, and a cluster that is broken on purpose has. */
class TortureTest {
  private static final String APPLY =
      "result = Objects.requireNonNullElse(machine.apply(context, command), EMPTY);";
  /** A busy machine causes no finding. */
  private static final String PATIENT = "--seed 1 --clients 2 --recovery-timeout 300 ";
  /** For runs that wait until the time is over. It must still suffice to found the cluster. */
  private static final String IMPATIENT = "--seed 1 --recovery-timeout 20 ";
  private static final String POWER_FAILURE = "--faults power-failure-all -D synod.storage=rocksdb";
  private static final String REJECT = "return new Outcome.Rejected(Reason.STATE_MACHINE, \"\");";
  private static final long MAX_MILLIS = TimeUnit.MINUTES.toMillis(15);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private record Result(int exit, JsonNode line, String err) {
    String findings() {
      return line.path("findings").toString();
    }
  }

  private Result torture(String options, String... more) throws Exception {
    return run(String.join(File.pathSeparator, ThisBuild.classPath(),
        System.getProperty("java.class.path")), ThisBuild.sharedClasses(), options, more);
  }

  private Result torture(BrokenBuild build, String options) throws Exception {
    return run(build.classPath(directory), "", options);
  }

  private Result run(String classPath, String flags, String options, String... more)
      throws Exception {
    List<String> arguments = new ArrayList<>(List.of(("torture --json " + options).split(" ")));
    arguments.addAll(List.of(more));
    arguments.addAll(List.of("--keep", directory.resolve("kept").toString()));
    try (ServerProcess process = ServerProcess.start(directory,
        ServerProcess.command(classPath, arguments.toArray(String[]::new)),
        Map.of("JAVA_TOOL_OPTIONS", ThisBuild.QUICK_START + flags))) {
      int exit = process.exitCode(MAX_MILLIS).orElseThrow();
      List<String> lines = process.out().lines().toList();
      assertThat(lines).as(process.err()).isNotEmpty();
      return new Result(
          exit, new ObjectMapper().readTree(lines.get(lines.size() - 1)), process.err());
    }
  }

  private void assertNoFinding(Result result) {
    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.line().path("findings")).isEmpty();
    assertThat(directory.resolve("torture.html")).content().contains("<svg", "\"leader\":\"n");
  }

  private static void assertFound(Result result, String... findings) {
    assertThat(result.exit()).as(result.err()).isEqualTo(1);
    assertThat(result.findings()).as(result.err()).contains(findings);
  }

  @Tag("faults")
  @Test
  void synodHasNoFindingUnderAllFaults() throws Exception {
    assertNoFinding(torture(""));
  }

  /** At 500 kB/s or less, the value needs a second to reach one other node. */
  @Tag("slow")
  @Test
  void aLargeValueArrivesAtHostsButNoFasterThanTheBandwidthAllows() throws Exception {
    Result result = torture(PATIENT + "--faults kill,low-bandwidth"
        + " --hosts 4 --variant vertical-paxos -D synod.kv.shards=2");

    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.err()).containsPattern("500 kB was written in [0-9]{4,} ms");
  }

  @Tag("faults")
  @Test
  void aUsersSlowStateMachineWithoutDisksHasNoFinding() throws Exception {
    Result result = torture(PATIENT + "--variant diskless --faults kill,partition --machine",
        TestedTickets.class.getName());

    assertNoFinding(result);
    assertThat(result.line().path("operations").asInt()).isPositive();
    assertThat(result.line().path("linearizable").asBoolean()).isTrue();
  }

  @Tag("slow")
  @Tag("releases")
  @Test
  void anUpgradeFromThePreviousFormatHasNoFinding() throws Exception {
    Result result = run(ThisBuild.classPath(), "",
        PATIENT + "--faults partition --upgrade-from", PreviousRelease.classPath());

    assertNoFinding(result);
    assertThat(result.err()).contains("upgrade of n4");
  }

  @Tag("faults")
  @Test
  void theTransportOnGrpcHasNoFindingUnderTheFaultsOfNetworks() throws Exception {
    List<String> classPath = new ArrayList<>(List.of(ThisBuild.classPath()));
    GrpcExample.files().forEach(file -> classPath.add(file.toString()));
    Result result = run(String.join(File.pathSeparator, classPath), "",
        PATIENT + "-D synod.transport=grpc --faults kill,pause,partition,partition-one-way,"
            + "partition-flapping,slow-network,low-bandwidth");
    assertNoFinding(result);
    assertThat(result.err()).doesNotContain("use no network");
  }

  /** Its native library writes all records to the operating system, so no kill loses one. */
  @Tag("faults")
  @Test
  void aJournalThatNeverFsyncsIsFound() throws Exception {
    assumeTrue(Sandbox.obstacle().isEmpty(), "power failures need root");
    BrokenBuild careless = new BrokenBuild(
        "storage-plugins/rocksdb/src/main/java/io/synod/storage/rocksdb/RocksJournal.java",
        "database.sync();", "");
    Result result = torture(careless, IMPATIENT + "--allow-slow " + POWER_FAILURE);
    assertThat(result.err()).contains("power failure of all nodes");
    assertFound(result, "acknowledged changes are missing");
  }

  @Tag("faults")
  @Test
  void aJournalThatFsyncsHasNoFinding() throws Exception {
    assumeTrue(Sandbox.obstacle().isEmpty(), "power failures need root");
    assertNoFinding(torture(PATIENT + POWER_FAILURE));
  }

  private Result tortureSqlite(String options) throws Exception {
    List<String> classPath = new ArrayList<>(List.of(ThisBuild.classPath()));
    SqliteExample.files().forEach(file -> classPath.add(file.toString()));
    // Each killed process leaves its copy of the native library.
    String flags = "\"-Dorg.sqlite.tmpdir=" + directory + "\"";
    return run(String.join(File.pathSeparator, classPath), flags,
        PATIENT + "-D synod.storage=sqlite " + options);
  }

  @Tag("faults")
  @Test
  void theStorageOnSqliteHasNoFindingUnderTheFaultsOfDisks() throws Exception {
    assumeTrue(Sandbox.obstacle().isEmpty(), "power failures need root");
    assertNoFinding(tortureSqlite("--faults kill-all,power-failure,power-failure-all,disk-full,"
        + "sync-fails,data-truncated,data-corrupted,data-emptied,data-outdated"));
  }

  @Tag("faults")
  @Test
  void theStorageOnSqliteServesHosts() throws Exception {
    Result result = tortureSqlite("--hosts 3 -D synod.kv.shards=2 --faults kill,kill-all");
    assertThat(result.exit()).as(result.err()).isZero();
  }

  @Tag("faults")
  @Test
  void aServiceThatNeedsTooLongIsFound() throws Exception {
    assertFound(torture(apply("if (applying) " + REJECT + APPLY), "--recovery-timeout 1"),
        "was not healthy in time after");
  }

  /** The service stops taking changes, which ends the run long before its minutes are over. */
  @Tag("faults")
  @Test
  void aLongInterruptionIsFoundAndCanBeAllowed() throws Exception {
    Result result = torture(apply("if (instance.number() > 100) " + REJECT + APPLY),
        IMPATIENT + "--allow-slow --clients 1 --minutes 10 --faults slow-network");

    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.findings())
        .contains("could change nothing for", "was not healthy in time after slow-network");
  }

  @Tag("faults")
  @Test
  void staleReadsAndAnOverloadWithoutRejectionsAreFound() throws Exception {
    BrokenBuild stale = new BrokenBuild(
        "modules/replication/src/main/java/io/synod/replication/read/ReadService.java",
        "case LINEARIZABLE -> confirmed.add(read);", "case LINEARIZABLE -> indexed.add(read);");

    assertFound(torture(stale, "--seed 1 --allow-slow --clients 16 --faults overload,partition"
            + " -D synod.replication.max-waiting=10000"), "not linearizable", "rejected nothing");
  }

  /** Each mistake has a finding of its own, so one run shows all of them. */
  @Tag("faults")
  @Test
  void eachMistakeOfAReplicaIsFound() throws Exception {
    BrokenBuild careless = apply("""
        var latin = java.nio.charset.StandardCharsets.ISO_8859_1;
        String text = latin.decode(command.duplicate()) + "";
        if (text.contains("text-")) {
          if (new java.io.File("%s/one-has-stopped").mkdir()) Runtime.getRuntime().halt(3);
          int mistake = Math.floorMod(text.hashCode(), 3);
          if (mistake == 0) return new Outcome.Applied(instance, ":1\\r\\n".getBytes());
          machine.apply(context, command.duplicate());
          if (mistake == 1) %s
        } else if (text.contains("health")) {
          String own = "" + (100_000 + ProcessHandle.current().pid() %% 100_000);
          command = latin.encode(text.replace("health", own));
        }
        """.formatted(directory, REJECT) + APPLY);

    assertFound(torture(careless, IMPATIENT + "--allow-slow --faults slow-network,partition"),
        "has stopped", "acknowledged changes are missing", "although they were rejected",
        "took effect more than once", "the replicas differ");
  }

  private static BrokenBuild apply(String wrong) {
    return new BrokenBuild(
        "modules/replication/src/main/java/io/synod/replication/apply/Applier.java", APPLY, wrong);
  }
}
