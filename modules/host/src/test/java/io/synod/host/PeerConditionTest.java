package io.synod.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.host.replica.Condition;
import io.synod.peers.timing.Durations;
import io.synod.testkit.fuzz.Fuzz;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PeerConditionTest {
  private static final Condition FULL =
      new Condition(Health.failing("no space"), Condition.Extent.FULL, List.of(), List.of());

  private final PeerCondition peer = new PeerCondition();

  private void says(Condition condition) {
    peer.onBulletin(Bulletin.in(new Bulletin(1, condition).message()).orElseThrow());
    peer.onHeartbeat(1);
  }

  @Test
  void aConditionOutlastsALostBulletinButNotTheirEnd() {
    says(FULL);
    peer.onHeartbeat(1);
    assertThat(peer.current()).isEqualTo(FULL);
    IntStream.range(0, HostPeers.BEATS_PER_TIMEOUT).forEach(beat -> peer.onHeartbeat(1));
    assertThat(peer.current()).isEqualTo(Condition.GOOD);
  }

  @Test
  void aConditionEndsWithItsRun() {
    says(FULL);
    peer.onHeartbeat(2);
    assertThat(peer.current()).isEqualTo(Condition.GOOD);
  }

  @Test
  void eachRelapseDoublesTheWait() {
    for (int times : List.of(1, 2, 4)) {
      says(FULL);
      says(Condition.GOOD);
      peer.passed(times * Durations.PATIENCE - 1);
      assertThat(peer.isSteady()).isFalse();
      peer.passed(1);
      assertThat(peer.isSteady()).isTrue();
    }
  }

  @Test
  void aDamagedBulletinThrowsNothing() throws Exception {
    Condition some = new Condition(
        Health.failing("why"), Condition.Extent.LISTED, List.of(7L), List.of(NodeId.of("h1")));
    HostMessage.Answer sound = (HostMessage.Answer) new Bulletin(1, some).message();
    new Fuzz(1, List.of(sound.bytes())).check(5_000,
        bytes -> Bulletin.in(new HostMessage.Answer(sound.number(), sound.status(), bytes)));
  }

  @Test
  void aBulletinStaysSmall() {
    Optional<String> text = Optional.of("€".repeat(70_000));
    Condition all = new Condition(new Health(text, text), Condition.Extent.LISTED,
        LongStream.range(0, 20_000).boxed().toList(), Collections.nCopies(500, NodeId.of("h1")));
    assertThat(all.extent()).isEqualTo(Condition.Extent.MANY);
    assertThat(new Bulletin(1, all).message().payloadBytes()).isLessThan(4_000);
  }
}
