package io.synod.integration.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ClusterShape;
import io.synod.integration.harness.OperatedCluster;
import io.synod.integration.harness.Procedures;
import io.synod.integration.harness.Procedures.Procedure;
import io.synod.integration.harness.ProceduresOfHosts;
import io.synod.integration.harness.Program;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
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
 * Each procedure of docs/operations.md in each kind of cluster, of nodes or of hosts, where it may
 * differ: it works, or it is refused before it changes anything. One cluster of each kind passes
 * through its procedures. They often wait, so several run at once. {@code -Dshapes=grid,sql} runs
 * only these. The clusters of {@code multi-paxos} run an application with a typed state.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProceduresTest {
  private static final int AT_ONCE = 2;
  private static final String NEW_QUORUMS = "members set … --quorum";
  private static final String NO_LOG = "keeps none on disk";
  private static final String NO_DATA = "does not survive a process";
  private static final String USELESS_AUXILIARY = "would need them for good";

  /** The cells that are refused, and a part of their messages. All other cells must work. */
  private static final Map<String, Map<Procedure, String>> REFUSED = Map.of(
      "weighted", Map.of(
          Procedure.ADD, NEW_QUORUMS, Procedure.REPLACE, NEW_QUORUMS, Procedure.MOVE, NEW_QUORUMS),
      "explicit", Map.of(
          Procedure.REMOVE, NEW_QUORUMS, Procedure.REPLACE, NEW_QUORUMS,
          Procedure.MOVE, NEW_QUORUMS),
      "cheap-paxos", Map.of(Procedure.CHANGE_QUORUMS, USELESS_AUXILIARY),
      "witness", Map.of(Procedure.CHANGE_QUORUMS, USELESS_AUXILIARY),
      "vertical-paxos", Map.of(Procedure.CHANGE_MODE, "master"),
      "crash-stop", Map.of(Procedure.RESTORE, NO_LOG, Procedure.FORCE, NO_DATA),
      "diskless", Map.of(Procedure.RESTORE, NO_LOG, Procedure.FORCE, NO_DATA));

  private final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
  private final Map<String, Map<Procedure, CompletableFuture<Optional<String>>>> refusals =
      new LinkedHashMap<>();

  /** Passes through the procedures in their order, and gives the refusal of each. */
  private interface Operator {
    void operate(Path directory, BiConsumer<Procedure, Optional<String>> done) throws Exception;
  }

  @BeforeAll
  void startAll(@TempDir Path directory) {
    Map<String, Operator> all = new LinkedHashMap<>();
    all.put("hosts-multi-paxos", ofHosts("multi-paxos"));
    all.put("hosts-vertical-paxos", ofHosts("vertical-paxos"));
    ClusterShape.all().forEach(shape -> all.put(shape.name(), ofNodes(shape)));
    List<String> wanted = List.of(System.getProperty("shapes", "all").split(","));
    all.forEach((name, operator) -> {
      if (wanted.contains("all") || wanted.contains(name)) {
        Map<Procedure, CompletableFuture<Optional<String>>> row = new EnumMap<>(Procedure.class);
        proceduresOf(name).forEach(each -> row.put(each, new CompletableFuture<>()));
        refusals.put(name, row);
        threads.execute(() -> operate(operator, directory.resolve(name), row));
      }
    });
  }

  /** The simulator combines each kind of quorums with restarts, lost disks and new leaders. */
  private static Set<Procedure> proceduresOf(String shape) {
    Set<Procedure> all = EnumSet.complementOf(switch (shape.replace("hosts-", "")) {
      case "multi-paxos", "vertical-paxos" -> EnumSet.noneOf(Procedure.class);
      case "weighted", "grid", "flexible", "explicit" -> EnumSet.of(Procedure.TLS,
          Procedure.ROLLING_RESTART, Procedure.TRANSFER_LEADER, Procedure.LOST_DISK);
      default -> EnumSet.of(Procedure.TLS); // only the connection to a master has its own keys
    });
    if (programOf(shape) == Program.SERVER) {
      all.remove(Procedure.SKIP); // it has no command that fails
    }
    return all;
  }

  /** The tests of the manual's pages run the server in the default variant. */
  private static Program programOf(String shape) {
    return shape.endsWith("multi-paxos") ? Program.APPLICATION : Program.SERVER;
  }

  private static Operator ofNodes(ClusterShape shape) {
    return (directory, done) -> {
      try (OperatedCluster cluster =
          new OperatedCluster(programOf(shape.name()), shape, directory, false)) {
        cluster.start();
        Procedures procedures = new Procedures(cluster);
        for (Procedure procedure : proceduresOf(shape.name())) {
          done.accept(procedure, procedures.run(procedure));
        }
      }
    };
  }

  private static Operator ofHosts(String variant) {
    String shape = "hosts-" + variant;
    return (directory, done) -> {
      try (ProceduresOfHosts procedures =
          new ProceduresOfHosts(programOf(shape), variant, directory)) {
        procedures.start();
        for (Procedure procedure : proceduresOf(shape)) {
          procedures.run(procedure);
          done.accept(procedure, Optional.empty());
        }
      }
    };
  }

  private static void operate(
      Operator operator, Path directory, Map<Procedure, CompletableFuture<Optional<String>>> row) {
    try {
      operator.operate(directory, (procedure, refusal) -> row.get(procedure).complete(refusal));
    } catch (Exception | AssertionError e) {
      String step = row.keySet().stream().filter(each -> !row.get(each).isDone()).findFirst()
          .map(Procedure::name).orElse("the end");
      AssertionError failure =
          new AssertionError(directory.getFileName() + " failed at " + step + ": " + e, e);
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
        shape -> proceduresOf(shape).stream().map(procedure -> Arguments.of(shape, procedure)));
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
