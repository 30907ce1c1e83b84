package io.synod.server.resp;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.CallerTime;
import org.junit.jupiter.api.Test;

class RequestBatchTest {
  @Test
  void theNodeGetsTheTimeThatTheOldestCommandHasLeft() {
    RequestBatch batch = new RequestBatch();
    batch.add(new byte[0], true, new PendingReply(true, false, false, SECONDS.toNanos(1)));
    batch.add(new byte[0], true, new PendingReply(true, false, false, SECONDS.toNanos(2)));

    assertThat(batch.limit(SECONDS.toNanos(5), SECONDS.toNanos(3)))
        .isEqualTo(new CallerTime.Limit(5_000, 2_000));
  }
}
