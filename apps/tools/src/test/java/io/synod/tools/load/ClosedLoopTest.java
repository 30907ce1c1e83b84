package io.synod.tools.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClosedLoopTest {
  private static final Outcome DONE = new Outcome.Applied(InstanceId.FIRST, new byte[0]);

  @Test
  void aHeldLoadSendsNothingAndThenResumesWithAllItsCallers() {
    List<CompletableFuture<Outcome>> sent = new ArrayList<>();
    ClosedLoop load = new ClosedLoop(command -> {
      CompletableFuture<Outcome> answer = new CompletableFuture<>();
      sent.add(answer);
      return answer;
    }, 3, 1).begin();

    Runnable resume = load.hold();
    List.copyOf(sent).forEach(answer -> answer.complete(DONE));
    assertThat(sent).hasSize(3);

    resume.run();
    assertThat(sent).hasSize(6);
  }

  @Test
  void aTrialGoesOnUntilItHasAnAnswer() throws InterruptedException {
    Executor late = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);
    ClosedLoop load =
        new ClosedLoop(command -> CompletableFuture.supplyAsync(() -> DONE, late), 1, 1);

    assertThat(load.run(0, 5).throughput()).isPositive();
  }
}
