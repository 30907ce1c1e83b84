package io.synod.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.Message;
import io.synod.api.model.InstanceId;
import java.util.List;
import org.junit.jupiter.api.Test;

class PostponedTest {
  private static Message carrying(int bytes) {
    return new SnapshotChunk(InstanceId.FIRST, bytes, 0, new byte[bytes]);
  }

  private static Message other(int number) {
    return new FetchDecisions(InstanceId.FIRST, number);
  }

  private static List<Message> keptOf(Message... arrived) {
    Postponed postponed = new Postponed();
    List.of(arrived).forEach(postponed::add);
    return postponed.inOrder();
  }

  @Test
  void theNewestOfEachKindStays() {
    Message newest = carrying(2);

    assertThat(keptOf(carrying(1), other(1), newest, other(2))).containsExactly(newest, other(2));
  }

  @Test
  void aLargeMessageAndTheFirstOfEachKindAfterItStayToo() {
    Message large = carrying(1 << 20);
    Message newest = carrying(2);

    assertThat(keptOf(large, other(1), carrying(1), other(2), newest, other(3)))
        .containsExactly(large, other(1), newest, other(3));
  }
}
