package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.node.Node;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.ClusterStateMachines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command and a change of members pass the methods that docs/architecture.md lists. */
@Tag("realtime")
class CommandPathTest {
  private static final Path DOCUMENT = Path.of("../docs/architecture.md");
  private static final Pattern METHOD = Pattern.compile("([A-Z]\\w*\\.)+[a-z]\\w*");
  /** On a busy machine a message may be repeated or the leader may change. */
  private static final int COMMANDS = 20;
  /** On a busy machine a change may be refused because the leader does not answer in time. */
  private static final int CHANGES = 5;

  @TempDir Path directory;

  /** The methods in the part of the document from {@code begin} to {@code end}. */
  private static List<String> listed(String begin, String end) throws IOException {
    String text = Files.readString(DOCUMENT);
    int from = text.indexOf(begin) + begin.length();
    return METHOD.matcher(text.substring(from, text.indexOf(end, from))).results()
        .map(MatchResult::group).toList();
  }

  private LocalCluster cluster(int others) {
    return new LocalCluster("path", 3, others, directory, Map.of(), new ClusterStateMachines(),
        new SynodStarter());
  }

  @Test
  void aCommandPassesAllStepsOfTheDocument() throws Exception {
    Set<String> listed = new TreeSet<>(listed("\nsubmit ", "```"));
    listed.addAll(listed("The steps call helpers", "\n\n"));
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
    assertThat(recorded).as("steps in %s", DOCUMENT).containsAll(listed);
  }

  @Test
  void aChangeOfMembersPassesAllStepsOfTheDocument() throws Exception {
    List<String> listed = listed("| step | method |", "\n\n");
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
      assertThat(recorder.recorded()).as("steps in %s", DOCUMENT)
          .containsExactlyInAnyOrderElementsOf(listed);
    }
  }
}
