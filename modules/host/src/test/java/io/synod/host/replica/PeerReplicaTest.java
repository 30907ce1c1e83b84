package io.synod.host.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PeerReplicaTest {
  private static final NodeId HOST = NodeId.of("h2");
  private static final long SECOND = 1_000_000_000;
  private static final Liveness UP = new Liveness(Map.of(HOST, new Liveness.Up(7, true, true)));
  private static final Message REPORT = new BroadcastMessage.NodeProgress(
      InstanceId.FIRST, InstanceId.FIRST, new Incarnation(5), Era.ZERO);

  private final PeerReplica peer = new PeerReplicas().at(HOST, 9);

  private List<Message> repeated(Liveness hosts, long now) {
    List<Message> messages = new ArrayList<>();
    peer.repeat(hosts, now, new MessageHandler() {
      @Override
      public void onMessage(NodeId from, Message message) {
        messages.add(message);
      }

      @Override
      public void endOfTurn() {}
    });
    return messages;
  }

  @Test
  void aReportIsRepeatedOnlyWhileTheSameRunOfItsHostHearsThisOne() {
    peer.heard(REPORT, 7);
    assertThat(repeated(UP, 600 * SECOND)).containsExactly(REPORT);
    assertThat(repeated(Liveness.UNKNOWN, 0)).isEmpty();
    assertThat(repeated(new Liveness(Map.of(HOST, new Liveness.Up(8, true, true))), 0)).isEmpty();
    assertThat(repeated(new Liveness(Map.of(HOST, new Liveness.Up(7, false, true))), 0)).isEmpty();
    peer.missing();
    assertThat(repeated(UP, 0)).isEmpty();
  }

  @Test
  void onlyNewsWakesTheReceiver() {
    assertThat(peer.heard(REPORT, 7)).isEqualTo(Urgency.UNUSUAL);
    assertThat(peer.heard(REPORT, 7)).isEqualTo(Urgency.ROUTINE);
  }

  @Test
  void aPeerThatHasWorkAndDoesNotReportIsNotCoveredFor() {
    peer.heard(REPORT, 7);
    peer.givenWork(0);
    assertThat(repeated(UP, 2 * SECOND)).containsExactly(REPORT);
    assertThat(repeated(UP, 6 * SECOND)).isEmpty();
    peer.heard(REPORT, 7);
    assertThat(repeated(UP, 60 * SECOND)).containsExactly(REPORT);
  }
}
