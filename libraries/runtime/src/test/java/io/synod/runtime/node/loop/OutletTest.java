package io.synod.runtime.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutletTest {
  private final List<String> done = new ArrayList<>();
  /** Has no thread: the test runs its tasks. */
  private final ThreadPoolExecutor pool =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> null);
  private final Outlet outlet = new Outlet(pool);

  @Test
  void nothingIsDelayedIfNoLoopWaits() {
    turn("a");

    assertThat(done).containsExactly("turn a", "output a");
  }

  @Test
  void outputLeavesTogetherAfterTheWaitingLoopsAndBeforeLaterOnes() {
    pool.execute(() -> turn("b"));
    turn("a");
    pool.execute(() -> turn("c"));

    while (!pool.getQueue().isEmpty()) {
      pool.getQueue().remove().run();
    }

    assertThat(done)
        .containsExactly("turn a", "turn b", "output a", "output b", "turn c", "output c");
  }

  @Test
  void muchOutputDoesNotWaitForTheQueue() {
    pool.execute(() -> {});

    IntStream.rangeClosed(0, Outlet.MOST).forEach(i -> outlet.execute(() -> done.add("" + i)));

    assertThat(done).hasSize(Outlet.MOST);
    pool.getQueue().forEach(Runnable::run);
    assertThat(done).hasSize(Outlet.MOST + 1);
  }

  private void turn(String name) {
    done.add("turn " + name);
    outlet.execute(() -> done.add("output " + name));
  }
}
