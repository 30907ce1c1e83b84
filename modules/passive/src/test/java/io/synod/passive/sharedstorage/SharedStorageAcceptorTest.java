package io.synod.passive.sharedstorage;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Several processes use one shared storage without compare-and-set: the answers of the acceptor
 * stay valid, unless a claim counts at once.
 */
class SharedStorageAcceptorTest {
  private static final int SEEDS = 60;
  private static final long MILLI = 1_000_000;
  private static final long WRITE = 100 * MILLI;
  private static final int DRIFT = 20;
  private static final LockTimings TIMES = LockTimings.within(WRITE, 2_000 * MILLI, DRIFT);
  private static final long END = 120_000 * MILLI;

  /** Timings with which a claim counts at once. */
  private static LockTimings unsettled(LockTimings right) {
    return new LockTimings(right.write(), right.term(), right.margin(), 0, right.expiry());
  }

  /** The violation after a run; empty if there is none. */
  private static String validationError(long seed, LockTimings times, boolean progresses) {
    Random random = new Random(seed);
    PlainMemory memory = new PlainMemory(random, WRITE);
    AnsweredSteps answered = new AnsweredSteps();
    List<NodeId> processes = random.nextBoolean() ? List.of(N1, N2) : List.of(N1, N2, N3);
    for (NodeId process : processes) {
      double rate = 1 + DRIFT / 100.0 * (random.nextBoolean() ? 1 : -1);
      new Rival(process, memory, random, new Rival.Clocked(times, rate), answered).begin();
    }
    memory.runUntil(END);
    if (progresses) {
      assertThat(answered.size()).as("steps of seed " + seed).isGreaterThan(10);
    }
    return answered.validationError(
        SharedBlock.of(memory.area).view(Optional.of(InstanceId.FIRST)));
  }

  private static Optional<String> validationError(UnaryOperator<LockTimings> change) {
    LockTimings times = change.apply(TIMES);
    return LongStream.range(0, SEEDS).mapToObj(seed -> validationError(seed, times, false))
        .filter(error -> !error.isEmpty()).findFirst();
  }

  @Test
  void answersStayValidDespitePausesAndClockDrift() {
    for (long seed = 0; seed < SEEDS; seed++) {
      assertThat(validationError(seed, TIMES, true)).as("seed " + seed).isEmpty();
    }
  }

  @Test
  void aClaimMustBeReadAgainAfterADelay() {
    assertThat(validationError(SharedStorageAcceptorTest::unsettled)).isPresent();
  }
}
