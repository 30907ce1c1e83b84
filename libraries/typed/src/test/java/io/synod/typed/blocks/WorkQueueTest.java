package io.synod.typed.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.typed.TypedClient;
import io.synod.typed.blocks.WorkQueue.Add;
import io.synod.typed.blocks.WorkQueue.Done;
import io.synod.typed.blocks.WorkQueue.Entry;
import io.synod.typed.blocks.WorkQueue.Size;
import io.synod.typed.blocks.WorkQueue.Take;
import org.junit.jupiter.api.Test;

/** Each command takes 1 s of log time. */
class WorkQueueTest {
  private final TypedClient<Blocks> client = Blocks.client();

  private Entry<String> take(int millis) {
    return client.submit(new Take<String>(millis)).orElseThrow();
  }

  @Test
  void eachWorkerGetsTheOldestFreeTask() {
    client.submit(new Add<>("first"));
    client.submit(new Add<>("second"));

    Entry<String> first = take(60_000);
    assertThat(first.task()).isEqualTo("first");
    assertThat(take(60_000).task()).isEqualTo("second");
    assertThat(client.submit(new Take<String>(1))).isEmpty();
    assertThat(client.submit(new Done<String>(first.id(), first.ticket()))).isTrue();
    assertThat(client.query(new Size<String>())).isEqualTo(1);
  }

  @Test
  void theTaskOfAFailedWorkerIsGivenToAnother() {
    client.submit(new Add<>("task"));
    Entry<String> late = take(500);
    Entry<String> next = take(60_000);

    assertThat(next.task()).isEqualTo("task");
    assertThat(client.submit(new Done<String>(late.id(), late.ticket()))).isFalse();
    assertThat(client.submit(new Done<String>(next.id(), next.ticket()))).isTrue();
  }
}
