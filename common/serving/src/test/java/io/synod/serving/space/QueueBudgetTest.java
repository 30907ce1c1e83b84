package io.synod.serving.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QueueBudgetTest {
  private static final long LIMIT = 1_000_000;

  private final QueueBudget budget = new QueueBudget(LIMIT);
  private final List<QueueBudget.Account> accounts =
      Stream.generate(budget::open).limit(100).toList();

  private static long fill(QueueBudget.Account account) {
    long taken = 0;
    while (taken <= LIMIT && account.take(100)) {
      taken += 100;
    }
    return taken;
  }

  @Test
  void stuckGroupsStayWithinTheLimitAndLeaveRoomForEachOther() {
    List<Long> taken = accounts.stream().map(QueueBudgetTest::fill).toList();
    assertThat(taken).allMatch(bytes -> bytes > 0);
    assertThat(taken.stream().mapToLong(bytes -> bytes).sum()).isBetween(LIMIT / 2, LIMIT);
  }

  @Test
  void aStoppedReplicaHoldsNothing() {
    long taken = fill(accounts.get(0));
    accounts.get(0).close();
    accounts.get(0).take(taken);
    assertThat(fill(accounts.get(1))).isEqualTo(taken);
  }

  @Test
  void aMessageAboveTheLimitWaitsAlone() {
    assertThat(accounts.get(0).take(2 * LIMIT)).isTrue();
    assertThat(accounts.get(1).take(2 * LIMIT)).isFalse();
  }
}
