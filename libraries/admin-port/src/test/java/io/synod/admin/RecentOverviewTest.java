package io.synod.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.Overview;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RecentOverviewTest {
  private final List<CompletableFuture<Overview>> asked = new ArrayList<>();
  private long millis;
  private final RecentOverview recent = new RecentOverview(() -> {
    asked.add(new CompletableFuture<>());
    return asked.get(asked.size() - 1);
  }, Runnable::run, () -> TimeUnit.MILLISECONDS.toNanos(millis), overview -> null);

  private int askedAfterARequestAt(long now) {
    millis = now;
    recent.get();
    return asked.size();
  }

  @Test
  void requestsShareAnOverviewUntilASecondAfterItsAnswer() {
    assertThat(askedAfterARequestAt(0)).isEqualTo(1);
    assertThat(askedAfterARequestAt(5_000)).isEqualTo(1);
    asked.get(0).complete(null);
    assertThat(askedAfterARequestAt(5_999)).isEqualTo(1);
    assertThat(askedAfterARequestAt(6_000)).isEqualTo(2);
    asked.get(1).completeExceptionally(new IllegalStateException("stopped"));
    assertThat(askedAfterARequestAt(6_999)).isEqualTo(2);
    assertThat(askedAfterARequestAt(7_000)).isEqualTo(3);
  }
}
