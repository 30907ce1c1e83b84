package io.synod.replication.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class ResultCacheTest {
  private static final Outcome ANSWER = new Outcome.Applied(InstanceId.FIRST, new byte[1]);

  /** A young collection treats each object of the old generation as this test treats the first. */
  @Test
  void removedAnswerKeepsNoLaterOneAlive() {
    ResultCache cache = new ResultCache();
    ResultCache.Run first = cache.add(1, ANSWER);
    WeakReference<ResultCache.Run> second = new WeakReference<>(cache.add(1, ANSWER));

    cache.remove(first, 1);
    cache.remove(second.get(), 1);
    System.gc();

    assertThat(second.get()).isNull();
    assertThat(first.outcomes()).isEmpty();
  }
}
