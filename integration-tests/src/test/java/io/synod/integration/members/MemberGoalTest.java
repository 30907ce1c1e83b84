package io.synod.integration.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Incrementers;
import io.synod.integration.harness.ThisJvm;
import io.synod.integration.harness.Waiting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of processes with five candidates for three acceptors. */
@Tag("slow")
class MemberGoalTest {
  private static final int LAST = 4;

  @Test
  void writesGoOnWhileAllFirstAcceptorsAreKilled(@TempDir Path directory) {
    try (Cluster cluster = Cluster.started(directory, Map.of())) {
      ChildProcess.Result set = ThisJvm.synod("members", "--server", cluster.admin(1), "want",
          cluster.seats(0, 1, 2, 3, LAST), "--acceptors", "3", "--replace-after", "3s");
      assertThat(set.out()).as(set.err()).contains("is no member yet");
      cluster.start(3);
      cluster.start(LAST);
      awaitInList(cluster, "the goal is reached");
      cluster.members(List.of(3, LAST));

      try (Incrementers load = new Incrementers(cluster, "goal", 2)) {
        for (int victim : List.of(0, 1)) {
          load.during(() -> cluster.kill(victim));
          awaitInList(cluster, "the learner " + Cluster.id(victim) + " does not answer");
        }
        load.during(() -> cluster.kill(2));
        load.endAndCheck();
      }
      assertThat(ThisJvm.synod("members", "--server", cluster.admin(3), "want", "--none").out())
          .contains("there is no goal");
    }
  }

  private static void awaitInList(Cluster cluster, String text) {
    Waiting.eventually(() -> assertThat(
        ThisJvm.synod("members", "--server", cluster.admin(LAST), "list").out()).contains(text));
  }
}
