package io.synod.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.model.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** First in, first out, bounded in bytes and count. */
class ProposalQueueTest {
  private static byte[] message(int tag, int length) {
    byte[] message = new byte[length];
    message[0] = (byte) tag;
    return message;
  }

  private static List<Integer> tags(Value batch) {
    List<Integer> tags = new ArrayList<>();
    Batch.forEach(batch, (index, bytes) -> tags.add((int) bytes.get()));
    return tags;
  }

  @Test
  void aQueueWithTooManyMessagesRefusesMore() {
    ProposalQueue queue = new ProposalQueue(1000, 2, 100, 1000);
    assertThat(queue.add(message(1, 1))).isEqualTo(SubmitResult.ACCEPTED);
    assertThat(queue.add(message(2, 1))).isEqualTo(SubmitResult.ACCEPTED);
    assertThat(queue.add(message(3, 1))).isEqualTo(SubmitResult.OVERLOADED);
    assertThat(tags(queue.takeBatch(0, 100, 1000))).containsExactly(1, 2);
    assertThat(queue.add(message(4, 1))).isEqualTo(SubmitResult.ACCEPTED);
  }

  @Test
  void aQueueWithTooManyBytesRefusesMore() {
    ProposalQueue queue = new ProposalQueue(10, 100, 100, 1000);
    assertThat(queue.add(message(1, 20))).isEqualTo(SubmitResult.ACCEPTED);
    assertThat(queue.add(message(2, 1))).isEqualTo(SubmitResult.OVERLOADED);
    queue.takeBatch(0, 100, 1000);
    assertThat(queue.bytes()).isZero();
    assertThat(queue.add(message(3, 10))).isEqualTo(SubmitResult.ACCEPTED);
    assertThat(queue.add(message(4, 1))).isEqualTo(SubmitResult.OVERLOADED);
  }

  @Test
  void aBatchContainsAtLeastOneMessage() {
    ProposalQueue queue = new ProposalQueue(1000, 100, 100, 1000);
    for (int i = 1; i <= 4; i++) {
      queue.add(message(i, 6));
    }
    assertThat(tags(queue.takeBatch(0, 100, 1))).containsExactly(1);
    assertThat(tags(queue.takeBatch(0, 100, 2L * Batch.sizeOf(6)))).containsExactly(2, 3);
    assertThat(queue.bytes()).isEqualTo(6);
    assertThat(queue.isEmpty()).isFalse();
    assertThat(tags(queue.takeBatch(77, 100, 1000))).containsExactly(4);
    assertThat(queue.isEmpty()).isTrue();
  }

  @Test
  void aMessageCountsAsOftenAsItHasCommands() {
    ProposalQueue queue = new ProposalQueue(1000, 9, 100, 1000);
    queue.countBy(message -> message.length);
    queue.add(message(1, 3));
    queue.add(message(2, 2));
    queue.add(message(3, 3));

    assertThat(queue.add(message(4, 2))).isEqualTo(SubmitResult.OVERLOADED);
    assertThat(queue.fills(8, 1000)).isTrue();
    assertThat(tags(queue.takeBatch(0, 7, 1000))).containsExactly(1, 2);
    assertThat(queue.count()).isEqualTo(3);
  }

  @Test
  void aBatchCarriesTheTime() {
    ProposalQueue queue = new ProposalQueue(1000, 100, 100, 1000);
    queue.add(message(1, 1));
    assertThat(Batch.timeMillis(queue.takeBatch(77, 100, 1000))).isEqualTo(77);
  }

  @Test
  void aClearedQueueAcceptsMessagesAgain() {
    ProposalQueue queue = new ProposalQueue(10, 100, 100, 1000);
    queue.add(message(1, 10));
    queue.clear();
    assertThat(queue.isEmpty()).isTrue();
    assertThat(queue.add(message(2, 10))).isEqualTo(SubmitResult.ACCEPTED);
  }
}
