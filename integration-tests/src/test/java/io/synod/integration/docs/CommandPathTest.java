package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.node.Node;
import io.synod.integration.harness.Examples;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.ClusterStateMachines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command and a change of members pass the methods that the documentation lists. */
@Tag("slow")
class CommandPathTest {
  private static final String TABLE = "| step | method |";
  private static final Pattern METHOD = Pattern.compile("([A-Z]\\w*\\.)+[a-z]\\w*");
  /** On a busy machine a message may be repeated or the leader may change. */
  private static final int COMMANDS = 20;
  /** On a busy machine a change may be refused because the leader does not answer in time. */
  private static final int CHANGES = 5;

  @TempDir Path directory;

  /** The methods in the table of steps of that page. */
  private static List<String> steps(String page) throws IOException {
    List<String> methods = Files.readAllLines(Examples.root().resolve(page)).stream()
        .dropWhile(line -> !line.equals(TABLE)).takeWhile(line -> line.startsWith("|"))
        .flatMap(line -> METHOD.matcher(line).results()).map(MatchResult::group).toList();
    assertThat(methods).as("the table '%s' of %s", TABLE, page).isNotEmpty();
    return methods;
  }

  private LocalCluster cluster(int others) {
    return new LocalCluster("path", 3, others, directory, Map.of(), new ClusterStateMachines(),
        new SynodStarter());
  }

  @Test
  void aCommandPassesAllStepsOfTheDocument() throws Exception {
    List<String> listed = steps("docs/architecture.md");
    List<String> recorded = List.of();
    try (MethodRecorder recorder = MethodRecorder.ofCommands();
        LocalCluster cluster = cluster(0)) {
      cluster.start();
      for (int i = 0; i < COMMANDS && !recorded.containsAll(listed); i++) {
        byte[] command = ("command number " + i + " to follow").getBytes(StandardCharsets.UTF_8);
        Node leader = cluster.node(cluster.awaitLeader());
        recorder.record(command);
        leader.submit(command).toCompletableFuture().get(60, TimeUnit.SECONDS);
        recorded = recorder.recorded();
      }
    }
    assertThat(recorded).containsAll(listed);
  }

  @Test
  void aChangeOfMembersPassesAllStepsOfTheDocument() throws Exception {
    List<String> listed = steps("docs/protocol.md");
    try (MethodRecorder recorder = MethodRecorder.of(listed); LocalCluster cluster = cluster(1)) {
      cluster.start();
      cluster.start(3);
      ChangeOutcome outcome = null;
      for (int i = 0; i < CHANGES && !(outcome instanceof ChangeOutcome.Active); i++) {
        Node leader = cluster.node(cluster.awaitLeader());
        recorder.record();
        outcome = leader.membership().change(new Change.Add(cluster.seat(3)), progress -> {})
            .toCompletableFuture().get(60, TimeUnit.SECONDS);
      }
      assertThat(outcome).isInstanceOf(ChangeOutcome.Active.class);
      // The order is not compared: the next leader takes some steps again.
      assertThat(recorder.recorded()).containsAll(listed);
    }
  }
}
