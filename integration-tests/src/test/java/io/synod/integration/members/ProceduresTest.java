package io.synod.integration.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ClusterShape;
import io.synod.integration.harness.OperatedCluster;
import io.synod.integration.harness.Procedures;
import io.synod.integration.harness.Procedures.Procedure;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each procedure of docs/operations.md in each kind of cluster, with the files of its nodes: it
 * works, or it is refused before it changes anything. One cluster of each kind passes through all
 * procedures. They wait most of the time, so several run at once. {@code -Dshapes=grid,sql} runs
 * only these.
 */
@Tag("slow")
@Tag("realtime")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProceduresTest {
  private static final int AT_ONCE = 5;
  private static final String NEW_QUORUMS = "members set … --quorum";
  private static final String NO_LOG = "keeps none on disk";
  private static final String NO_DATA = "does not survive a process";

  /** The cells that are refused, and a part of their messages. All other cells must work. */
  private static final Map<String, Map<Procedure, String>> REFUSED = Map.of(
      "weighted", Map.of(
          Procedure.ADD, NEW_QUORUMS, Procedure.REPLACE, NEW_QUORUMS, Procedure.MOVE, NEW_QUORUMS),
      "explicit", Map.of(
          Procedure.REMOVE, NEW_QUORUMS, Procedure.REPLACE, NEW_QUORUMS,
          Procedure.MOVE, NEW_QUORUMS),
      "vertical-paxos", Map.of(Procedure.CHANGE_MODE, "master"),
      "crash-stop", Map.of(Procedure.RESTORE, NO_LOG, Procedure.FORCE, NO_DATA),
      "diskless", Map.of(Procedure.RESTORE, NO_LOG, Procedure.FORCE, NO_DATA));

  private final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
  private final Map<String, Map<Procedure, CompletableFuture<Optional<String>>>> refusals =
      new LinkedHashMap<>();

  @BeforeAll
  void startAll(@TempDir Path directory) {
    List<String> wanted = List.of(System.getProperty("shapes", "all").split(","));
    for (ClusterShape shape : ClusterShape.all()) {
      if (wanted.contains("all") || wanted.contains(shape.name())) {
        Map<Procedure, CompletableFuture<Optional<String>>> row = new EnumMap<>(Procedure.class);
        Stream.of(Procedure.values()).forEach(each -> row.put(each, new CompletableFuture<>()));
        refusals.put(shape.name(), row);
        threads.execute(() -> operate(shape, directory.resolve(shape.name()), row));
      }
    }
  }

  private static void operate(
      ClusterShape shape, Path directory, Map<Procedure, CompletableFuture<Optional<String>>> row) {
    String step = "the start";
    try (OperatedCluster cluster = new OperatedCluster(shape, directory, false)) {
      cluster.start();
      Procedures procedures = new Procedures(cluster);
      for (Procedure procedure : Procedure.values()) {
        step = procedure.name();
        row.get(procedure).complete(procedures.run(procedure));
      }
    } catch (Exception | AssertionError e) {
      AssertionError failure = new AssertionError(shape + " failed at " + step + ": " + e, e);
      row.values().forEach(cell -> cell.completeExceptionally(failure));
    }
  }

  @AfterAll
  void awaitAll() throws InterruptedException {
    threads.shutdown();
    assertThat(threads.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
  }

  Stream<Arguments> cells() {
    return refusals.keySet().stream().flatMap(
        shape -> Stream.of(Procedure.values()).map(procedure -> Arguments.of(shape, procedure)));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("cells")
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void aProcedureWorksOrIsRefusedBeforeItChangesAnything(String shape, Procedure procedure)
      throws Exception {
    Optional<String> refusal = refusals.get(shape).get(procedure).get();

    String expected = REFUSED.getOrDefault(shape, Map.of()).get(procedure);
    if (expected == null) {
      assertThat(refusal).isEmpty();
    } else {
      assertThat(refusal).get().asString().contains(expected);
    }
  }
}
