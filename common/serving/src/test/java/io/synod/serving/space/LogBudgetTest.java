package io.synod.serving.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LogBudgetTest {
  private static final long MEMORY = 64 << 20;
  private static final long JOURNAL = 200 << 20;

  private long memory = MEMORY;
  private final LogBudget budget = new LogBudget(() -> memory, MEMORY, JOURNAL);
  private final List<Log> logs = Stream.generate(Log::new).limit(500).toList();

  /** Keeps as much as it may, and looks at its space only in a turn. */
  private final class Log {
    final LogBudget.Share share = budget.join(0, this::turn);
    long held;
    int turns;

    void write(int pieces) {
      for (int i = 0; i < pieces; i++) {
        share.wrote(50_000);
        held += 50_000;
        turn();
      }
    }

    void turn() {
      turns++;
      held = Math.min(held, share.memory());
    }
  }

  private long held() {
    return logs.stream().mapToLong(log -> log.held).sum();
  }

  @Test
  void logsThatFallIdleGiveWay() {
    for (Log log : logs) {
      log.write(100);
      assertThat(held()).isLessThan(MEMORY * 5 / 4);
    }
  }

  @Test
  void aBusyLogAmongIdleOnesHasHalfOfTheSpace() {
    logs.get(0).write(2_000);
    assertThat(logs.get(0).held).isGreaterThan(MEMORY * 2 / 5);
    assertThat(logs.get(1).turns).isZero();
  }

  @Test
  void idleLogsGiveWayToOtherObjects() {
    logs.forEach(log -> log.write(10));
    memory = MEMORY / 4;
    budget.review(JOURNAL);
    assertThat(held()).isLessThan(memory * 5 / 4);
  }

  @Test
  void aFewWritesDoNotRenewTheSharesOfIdleLogs() {
    logs.get(0).write(10);
    budget.review(JOURNAL);

    Stream<Double> shares = Stream.iterate(JOURNAL, free -> free - 1_000).map(free -> {
      logs.get(1).share.wrote(1_000);
      memory -= 1_000;
      budget.review(free);
      return logs.get(0).share.share();
    });

    assertThat(shares.limit(100).distinct().count()).isOne();
  }

  @Test
  void aLogThatHasGrownSinceItsLastRenewalGivesWay() {
    Log log = logs.get(0);
    log.write(1);
    budget.review(JOURNAL);
    log.write(30);

    memory = MEMORY / 4;
    budget.review(JOURNAL);

    assertThat(log.held).isLessThanOrEqualTo(log.share.memory());
  }

  @Test
  void anIdleLogIsToldOnceOfAFullDisk() {
    Log idle = logs.get(0);
    idle.write(10);
    budget.review(JOURNAL);
    idle.turns = 0;
    budget.review(0);
    budget.review(0);
    assertThat(idle.turns).isOne();
  }
}
