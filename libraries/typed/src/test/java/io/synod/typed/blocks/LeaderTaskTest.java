package io.synod.typed.blocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LeaderTaskTest {
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

  @Test
  void theTaskRunsWhileTheNodeLeads() throws InterruptedException {
    LeaderTask task = new LeaderTask("task", token -> {
      events.add("begins " + token);
      try {
        Thread.currentThread().join(); // until it is interrupted
      } finally {
        events.add("ends " + token);
      }
    });

    task.leadershipGained(5);
    assertThat(events.take()).isEqualTo("begins 5");
    task.leadershipLost();
    assertThat(events.take()).isEqualTo("ends 5");
    task.leadershipGained(7);
    assertThat(events.take()).isEqualTo("begins 7");
    task.leadershipLost();
  }

  @Test
  void aTaskWaitsForThePreviousOne() throws InterruptedException {
    Semaphore release = new Semaphore(0);
    LeaderTask task = new LeaderTask("task", token -> {
      events.add("begins " + token);
      release.acquireUninterruptibly();
      release.release();
      events.add("ends " + token);
    });

    task.leadershipGained(1);
    assertThat(events.take()).isEqualTo("begins 1");
    task.leadershipLost();
    task.leadershipGained(2);
    task.leadershipLost();
    task.leadershipGained(3);
    await("no second task").during(Duration.ofMillis(50)).until(events::isEmpty);
    release.release();
    assertThat(events.take()).isEqualTo("ends 1");
    assertThat(events.take()).as("2 does not lead any more").isEqualTo("begins 3");
  }
}
