package io.synod.typed.blocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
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

  private void fail(long token) {
    Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> events.add(e.getMessage()));
    Thread.currentThread().interrupt();
    throw new IllegalStateException("fails under " + token);
  }

  @Test
  void aTaskThatThrowsWarnsUntilTheLeadershipEnds() throws InterruptedException {
    AtomicReference<Optional<String>> warning = new AtomicReference<>();
    LeaderTask task = new LeaderTask("scheduler", this::fail);
    task.warnThrough(warning::set);
    task.leadershipGained(5);
    assertThat(events.take()).isEqualTo("fails under 5");
    assertThat(warning.get().orElseThrow()).contains("scheduler", "fails under 5", "runs nowhere");
    task.leadershipLost();
    assertThat(warning.get()).isEmpty();
  }

  @Test
  void aRestartHasTheSameTokenAndEndsTheWarning() throws InterruptedException {
    AtomicReference<Optional<String>> warning = new AtomicReference<>();
    Semaphore failures = new Semaphore(2);
    LeaderTask task = new LeaderTask("scheduler", token -> {
      if (failures.tryAcquire()) {
        fail(token);
      }
      events.add("works under " + token);
    }).restartingAfter(Duration.ofNanos(1));
    task.warnThrough(warning::set);
    task.leadershipGained(5);
    assertThat(List.of(events.take(), events.take(), events.take()))
        .containsExactly("fails under 5", "fails under 5", "works under 5");
    assertThat(warning.get()).isEmpty();
  }
}
