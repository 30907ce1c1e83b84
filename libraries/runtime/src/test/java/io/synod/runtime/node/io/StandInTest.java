package io.synod.runtime.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ElectionMessage;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.callbacks.Watchdog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StandInTest implements Watchdog.Work {
  private static final long PERIOD = StandIn.LIMIT_NANOS / 10;
  private static final Message ALIVE = new ElectionMessage.Alive(new TreeMap<>(), Optional.empty());

  private final List<Message> sent = new ArrayList<>();
  private final StandIn standIn = new StandIn(this, (to, message) -> sent.add(message), PERIOD);
  private boolean idle;
  private long turn;

  @BeforeEach
  void sendHeartbeat() {
    standIn.sent(NodeId.of("n2"), ALIVE);
  }

  @Test
  void itSpeaksForALongTurnButNotForOneThatHangs() {
    LongStream.range(0, 100).forEach(i -> standIn.look(i * PERIOD));
    assertThat(sent).hasSize(9).containsOnly(ALIVE);
    assertThat(standIn.coveredNanos()).isEqualTo(9 * PERIOD);
  }

  @Test
  void itIsSilentWhileTheLoopTurnsOrSleeps() {
    LongStream.range(0, 3).forEach(i -> standIn.look(turn++ * PERIOD));
    idle = true;
    LongStream.range(3, 6).forEach(i -> standIn.look(i * PERIOD));
    assertThat(sent).isEmpty();
  }

  @Test
  void aPauseOfTheProcessIsNotCovered() {
    standIn.look(0);
    standIn.look(8 * PERIOD);
    assertThat(standIn.coveredNanos()).isEqualTo(2 * PERIOD);
  }

  @Override
  public Thread thread() {
    return idle ? null : Thread.currentThread();
  }

  @Override
  public long step() {
    return turn;
  }

  @Override
  public void stuck(long seconds, Watchdog.Stack where) {}
}
