package io.synod.codec.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Processes with the same store call n1 under the name n2. The one with run 1 is connected. */
class NameHoldersTest {
  private static final NodeId N2 = NodeId.of("n2");
  private static final ClusterId OWN = new ClusterId(1);

  private long now;
  private boolean open = true;
  private final NameHolders names =
      new NameHolders(NodeId.of("n1"), 9, () -> OWN, () -> now, Duration.ofSeconds(5));

  @BeforeEach
  void connect() {
    names.calledBy(hello(1, OWN), () -> open);
  }

  private static Handshake.Hello hello(long run, ClusterId cluster) {
    byte[] frame =
        new Handshake.Hello(1, 1, false, 5, 1 << 20, "c", "n2", "x", cluster, false, run).frame();
    return Handshake.Hello.read(ByteBuffer.wrap(frame).position(Integer.BYTES));
  }

  private boolean admits(long run) {
    return names.refusal(hello(run, OWN)).isEmpty();
  }

  private void insist(long run, int seconds) {
    for (int i = 0; i < seconds; i++) {
      now += Duration.ofSeconds(1).toNanos();
      assertThat(admits(run)).isFalse();
    }
  }

  @Test
  void theHolderMayConnectAgain() {
    assertThat(admits(1)).isTrue();
  }

  @Test
  void aRestartedPeerGetsInWhenItsOldConnectionHasEnded() {
    insist(2, 5);
    open = false;
    assertThat(admits(2)).isTrue();
  }

  @Test
  void aNewcomerDoesNotGetInWhileTheHolderRestarts() {
    insist(2, 8);
    open = false;
    assertThat(admits(2)).isFalse();
    assertThat(admits(3)).isTrue();
  }

  @Test
  void theProcessAtTheAddressOfThePeerAlwaysGetsIn() {
    insist(2, 8);
    reach(2);
    assertThat(admits(2)).isTrue();
  }

  private void reach(long run) {
    names.reached(new Handshake.Answer(1, 5, 1 << 20, "n2", "", Optional.of(OWN), run), () -> true);
  }

  @Test
  void aProcessAtTheUsualAddressKeepsOthersOutWithoutCalling() {
    open = false;
    reach(1);
    assertThat(admits(2)).isFalse();
  }

  @Test
  void aProcessAtANewAddressKeepsOthersOutOnlyAfterItHasCalled() {
    names.moved(N2);
    reach(2);
    open = false;
    assertThat(admits(1)).isTrue();

    open = true;
    names.calledBy(hello(2, OWN), () -> open);
    open = false;
    assertThat(admits(1)).isFalse();
  }

  @Test
  void aProcessOfAnotherClusterHoldsNoName() {
    names.calledBy(hello(1, new ClusterId(2)), () -> true);
    assertThat(admits(2)).isTrue();
  }

  @Test
  void theWarningEndsAfterTheCalls() {
    insist(2, 8);
    assertThat(names.warning(N2)).isPresent();
    now += Duration.ofMinutes(1).toNanos();
    assertThat(names.warning(N2)).isEmpty();
  }
}
