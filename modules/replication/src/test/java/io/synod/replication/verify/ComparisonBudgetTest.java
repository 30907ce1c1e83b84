package io.synod.replication.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ComparisonBudgetTest {
  private static final long SAVED = ComparisonBudget.SAVED_NANOS;

  private long now;
  private final ComparisonBudget budget = new ComparisonBudget(() -> now);

  @Test
  void aLongRestPaysOnlyForALimitedBurst() {
    now += 100 * SAVED;
    assertThat(IntStream.range(0, 100).filter(group -> budget.tryToPay(SAVED / 10))).hasSize(11);
  }

  @Test
  void aLargeStateIsPaidForAfterwards() {
    assertThat(budget.tryToPay(5 * SAVED)).isTrue();
    now += 4 * SAVED - 1;
    assertThat(budget.tryToPay(1)).isFalse();
    now++;
    assertThat(budget.tryToPay(1)).isTrue();
  }

  @Test
  void comparisonsThatOthersAskForLeaveALimitedDebt() {
    IntStream.range(0, 100).forEach(group -> budget.pay(SAVED / 10));
    assertThat(budget.tryToPay(1)).isFalse();
    now += SAVED;
    assertThat(budget.tryToPay(1)).isTrue();
  }
}
