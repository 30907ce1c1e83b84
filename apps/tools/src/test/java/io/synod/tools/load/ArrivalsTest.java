package io.synod.tools.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** With a clock that only the load's sleep and the system move. */
class ArrivalsTest {
  private static final Outcome DONE = new Outcome.Applied(InstanceId.FIRST, new byte[0]);
  private static final long MILLI = 1_000_000;

  private final List<Long> sentAt = new ArrayList<>();
  private long now;

  /** 1,000 commands a second, for a system that blocks so long for the command with each number. */
  private Arrivals load(IntToLongFunction millis) {
    now = 0;
    sentAt.clear();
    return new Arrivals(command -> {
      sentAt.add(now);
      now += millis.applyAsLong(sentAt.size()) * MILLI;
      return CompletableFuture.completedFuture(DONE);
    }, 1_000, 8, () -> now, nanos -> now += nanos);
  }

  private Stretch run(Arrivals load, int commands, long cpuNanos) throws InterruptedException {
    long from = now;
    Supplier<Stretch> measurement = load.watch();
    for (int i = 0; i < commands; i++) {
      load.sendNext();
    }
    Stretch measured = measurement.get();
    return new Stretch((now - from) / 1e9, cpuNanos, measured.nanos(), measured.failed(), 0);
  }

  @Test
  void aStallCountsForEachCommandThatWasDueInIt() throws InterruptedException {
    Arrivals load = load(number -> number == 100 ? 500 : 0);
    Stretch measured = run(load, 5_000, 0);

    assertThat(measured.micros(50)).isZero();
    assertThat(measured.micros(95)).isBetween(200_000.0, 300_000.0);
    assertThat(load.overloads(measured)).isFalse();
  }

  @Test
  void theGapsAreExponentialAndTheSameForEachSystem() throws InterruptedException {
    assertThat(run(load(number -> 0), 10_000, 0).throughput()).isBetween(970.0, 1_030.0);
    List<Long> first = List.copyOf(sentAt);
    assertThat(IntStream.range(1, first.size()).filter(i -> first.get(i) - first.get(i - 1) > MILLI)
        .count()).as("1/e of them exceed the mean").isBetween(3_500L, 3_850L);

    run(load(number -> 0), 10_000, 0);
    assertThat(sentAt).isEqualTo(first);
  }

  @Test
  void anOverloadShowsBeforeCommandsFailAndItsBacklogIsLimited() throws InterruptedException {
    Arrivals load = load(number -> 2);
    Stretch early = run(load, 500, 0);
    assertThat(early.failed()).isZero();
    assertThat(load.overloads(early)).isTrue();

    Stretch late = run(load, 10_000, 0);
    assertThat(load.overloads(late)).isTrue();
    assertThat(late.failed() + late.nanos().getTotalCount()).isEqualTo(10_000);
    assertThat(late.micros(100)).isBetween(1_000_000.0, 1_010_000.0);
  }

  @Test
  void atAFixedRateFallingProcessorTimeIsNotLevel() throws InterruptedException {
    Arrivals load = load(number -> 0);
    Plateau plateau = Plateau.ofWarmJvm();
    for (int second = 0; second < 20; second++) {
      plateau.add(load.speed(run(load, 1_000, (900 - 20 * second) * MILLI)), 0);
      assertThat(plateau.isReached()).isFalse();
    }
  }
}
