package io.synod.runtime.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Timers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoundQueueTest {
  private static final int LOOPS = 4_000;

  private final List<String> done = new ArrayList<>();
  /** Has no thread: the test runs its tasks. */
  private final ThreadPoolExecutor pool =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> null);
  private Timers rounds = roundsWith(Runnable::run, false);

  private Timers roundsWith(Executor host, boolean isBehind) {
    return new RoundQueue(pool, host, () -> isBehind).timers(pool, (delay, task) -> {
      task.run();
      return () -> {};
    });
  }

  @Test
  void anIdlePoolRunsOneBatchOfRoundsEachTimeItsHostCatchesUp() {
    Queue<Runnable> host = new ArrayDeque<>();
    rounds = roundsWith(host::add, true);

    allAreDue();

    for (int batches = 0; batches < 3; batches++) {
      run(LOOPS);
      assertThat(done).hasSize(batches * RoundQueue.BATCH);
      host.remove().run();
    }
  }

  @Test
  void aMessageWaitsForFewRoundsAndNoRoundIsLost() {
    crowd();
    allAreDue();
    run(LOOPS / 2);
    int before = done.size();
    assertThat(before).isBetween(1, LOOPS / 2);
    pool.execute(() -> done.add("message"));
    run(LOOPS);
    assertThat(done.indexOf("message") - before).isBetween(0, RoundQueue.BATCH);
    assertThat(done).hasSize(LOOPS + 1);
  }

  @Test
  void loopsThatAlwaysHaveWorkStarveNoRound() {
    IntStream.range(0, LOOPS).forEach(i -> workAgain());
    allAreDue();
    run(LOOPS * (RoundQueue.OTHER_TURNS + 3));
    assertThat(done).hasSize(LOOPS);
  }

  @Test
  void aRoundCanBeCancelledWhileItWaits() {
    crowd();
    rounds.after(0, () -> done.add("cancelled")).cancel();
    rounds.after(0, () -> done.add("round"));
    run(LOOPS);
    assertThat(done).containsExactly("round");
  }

  @Test
  void nothingWaitsWithoutACrowd() {
    allAreDue();
    assertThat(done).hasSize(LOOPS);
  }

  private void crowd() {
    IntStream.range(0, RoundQueue.BATCH).forEach(i -> pool.execute(() -> {}));
  }

  private void workAgain() {
    pool.execute(this::workAgain);
  }

  private void allAreDue() {
    for (int i = 0; i < LOOPS; i++) {
      rounds.after(0, () -> done.add("round"));
    }
  }

  private void run(int turns) {
    for (int i = 0; i < turns && !pool.getQueue().isEmpty(); i++) {
      pool.getQueue().remove().run();
    }
  }
}
