package io.synod.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.tools.cluster.ServerProcess;
import io.synod.tools.network.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The fsyncs that no simulated disk sees: those below {@link Disk}, those of databases, and those
 * of commands. One run of {@link ForcingProgram} under strace shows which reach the system.
 */
@Tag("slow")
class SystemCallsTest {
  private static final Pattern STEP = Pattern.compile("mkdir.*/step-([\\w-]+)\"");
  private static final Pattern FORCE = Pattern.compile("sync\\(\\d+<[^>]*/step-([^>]+)>");
  private static final String MAPPING = "a mapping";
  /** What each step has forced, in order. An N stands for each longer number. */
  private static final Map<String, List<String>> FORCED = new HashMap<>();

  @BeforeAll
  static void trace(@TempDir Path directory) throws Exception {
    assumeTrue(Programs.succeeds("strace", "-V"), "strace is not installed");
    Path calls = directory.resolve("calls");
    try (ServerProcess program = ServerProcess.start(directory, List.of("strace", "-f", "-y",
        "--seccomp-bpf", "-e", "trace=fsync,fdatasync,msync,/mkdir", "-o", calls.toString(),
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
        ForcingProgram.class.getName(), directory.toString()), Map.of())) {
      int exit = program.exitCode(Duration.ofMinutes(4).toMillis()).orElse(-1);
      assertThat(exit).as(program.err()).isZero();
    }
    List<String> current = new ArrayList<>();
    for (String line : Files.readAllLines(calls)) {
      Matcher step = STEP.matcher(line);
      Matcher force = FORCE.matcher(line);
      if (step.find() && !FORCED.containsKey(step.group(1))) {
        current = new ArrayList<>();
        FORCED.put(step.group(1), current);
      } else if (force.find()) {
        current.add(force.group(1).replaceAll("\\d{2,}", "N"));
      } else if (line.contains("msync(")) {
        current.add(MAPPING);
      }
    }
  }

  @Test
  void filesAndDirectoriesAreForced() {
    assertThat(FORCED.get("file")).containsSubsequence("file/durable-end", "file");
    assertThat(FORCED.get("file-append")).anyMatch(name -> name.startsWith("file/journal-N"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "rocksdb"})
  void theDurableEndIsForcedAtAStartAndForADrop(String storage) {
    for (String step : List.of("-replay", "-drop")) {
      assertThat(FORCED.get(storage + step)).containsSubsequence(MAPPING, storage + "/durable-end");
    }
  }

  @Test
  void aCopyInPlaceOfALinkIsForced() {
    assertThat(FORCED.get("link")).contains("link/copy");
  }

  @Test
  void aRenamedFileIsForcedWhereDirectoriesCannotBe() {
    assertThat(FORCED.get("move")).isNotEmpty();
  }

  @Test
  void aNewRocksDatabaseForcesItsFormatAndItsIdentity() {
    assertThat(FORCED.get("rocksdb")).containsSubsequence("rocksdb/db/N.log", "rocksdb/db/N.log");
  }

  @Test
  void theNameOfARocksDatabaseIsForced() {
    assertThat(FORCED.get("rocksdb")).containsSubsequence("rocksdb/db", "rocksdb");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb-append", "rocksdb-drop"})
  void rocksForcesItsLog(String step) {
    assertThat(FORCED.get(step)).contains("rocksdb/db/N.log");
  }

  @ParameterizedTest
  @CsvSource({"h2-open, 2", "h2-promise, 1", "h2-note, 1", "h2-claim, 1"})
  void h2ForcesEachChange(String step, int changes) {
    assertThat(FORCED.get(step)).filteredOn("h2-open/acceptor.mv.db"::equals)
        .hasSizeGreaterThanOrEqualTo(changes);
  }

  @Test
  void aSnapshotForcesTheLogFiles() {
    assertThat(FORCED.get("snapshot")).contains("node/synod-log");
  }

  @Test
  void keysAreForced() {
    assertThat(FORCED.get("keys")).containsSubsequence("keys/ca.keyN.new", "keys");
  }

  @Test
  void theBackupOfANodeIsForced() {
    assertThat(FORCED.get("backup")).containsSubsequence("backup/saved.part", "backup");
  }

  @Test
  void theBackupOfAllGroupsIsForced() {
    assertThat(FORCED.get("groups")).containsSubsequence(
        "groups/saved.part/g.gz", "groups/saved.part/index", "groups/saved.part", "groups");
  }
}
