package io.synod.host.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.AbdMessage;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PeerReplicaTest {
  private static final NodeId HOST = NodeId.of("h2");
  private static final long SECOND = 1_000_000_000;
  private static final Liveness UP = up(7, true);
  private static final Message REPORT = new BroadcastMessage.NodeProgress(
      InstanceId.FIRST, InstanceId.FIRST, new Incarnation(5), Era.ZERO);

  private final PeerReplica peer = new PeerReplicas(new NodeId("self")).at(HOST, 9);

  private boolean vouched(Liveness hosts, long now) {
    peer.checkOverdue(now);
    return peer.isVouchedFor(hosts);
  }

  private static Liveness up(int run, boolean mutual) {
    return new Liveness(Map.of(HOST, new Liveness.Up(run, mutual, true)), Map.of());
  }

  @Test
  void aPeerIsVouchedForOnlyWhileTheSameRunOfItsHostHearsThisOne() {
    peer.heard(REPORT, 7);
    assertThat(vouched(UP, 600 * SECOND)).isTrue();
    assertThat(vouched(Liveness.UNKNOWN, 0)).isFalse();
    assertThat(vouched(up(8, true), 0)).isFalse();
    assertThat(vouched(up(7, false), 0)).isFalse();
    peer.missing();
    assertThat(vouched(UP, 0)).isFalse();
  }

  @Test
  void aReportOfAnEarlierRunIsNotVouchedFor() {
    peer.heard(REPORT, 6);
    peer.heard(new LinkMessage.Receiving(), 7);
    assertThat(vouched(UP, 0)).isFalse();
  }

  @Test
  void aKindOfMessageThatHostsDoNotKnowWakesNobody() {
    peer.heard(REPORT, 7);
    assertThat(peer.heard(new AbdMessage.Complete(Map.of()), 7)).isEqualTo(Urgency.ROUTINE);
  }

  @Test
  void onlyNewsWakesTheReceiver() {
    assertThat(peer.heard(REPORT, 7)).isEqualTo(Urgency.INTRODUCTION);
    assertThat(peer.heard(REPORT, 7)).isEqualTo(Urgency.ROUTINE);
  }

  @Test
  void aPeerThatHasWorkAndDoesNotReportIsNotCoveredFor() {
    peer.heard(REPORT, 7);
    peer.givenWork(0);
    assertThat(vouched(UP, 2 * SECOND)).isTrue();
    assertThat(vouched(UP, 6 * SECOND)).isFalse();
    peer.heard(REPORT, 7);
    assertThat(vouched(UP, 60 * SECOND)).isTrue();
  }
}
