package io.synod.runtime.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.heap.HeapUse;
import io.synod.host.StateRoom;
import io.synod.peers.timing.Durations;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Two hosts share a heap of 100 MB. */
class StateHeapTest {
  private static final long MB = 1 << 20;

  private long live;
  private long garbage;
  private long nanos;
  private long numbers;
  private final StateHeap heap =
      new StateHeap(() -> new HeapUse(live + garbage, 100 * MB), () -> garbage = 0, () -> nanos);
  private final StateHeap.OfHost host = heap.new OfHost();
  private final StateHeap.OfHost other = heap.new OfHost();

  private long unloaded(long bytes) {
    host.stored(++numbers, OptionalLong.of(bytes));
    return numbers;
  }

  @Test
  void itWarnsForTheSumOfLoadedAndUnloadedStates() {
    other.weighed(1, 30 * MB);
    unloaded(29 * MB);
    assertThat(host.warning()).isEmpty();

    long last = unloaded(41 * MB);
    assertThat(host.warning()).get().asString().contains("about 100 % of its heap of 100 MB");

    host.erased(last);
    assertThat(host.warning()).isEmpty();
  }

  @Test
  void beyondTheBudgetStatesLoadSlowlyAndOthersMustLeave() {
    live = 48 * MB;
    other.weighed(1, live);
    assertThat(host.reserve(unloaded(MB))).isTrue();
    assertThat(host.excess()).isNotPositive();

    assertThat(host.reserve(unloaded(4 * MB))).isTrue();
    long next = unloaded(4 * MB);
    assertThat(host.reserve(next)).isFalse();
    assertThat(other.excess()).isGreaterThanOrEqualTo(3 * MB);

    nanos += Durations.ELECTION;
    assertThat(host.reserve(next)).isTrue();
  }

  @Test
  void aStateThatHasStoppedMakesRoom() {
    live = 60 * MB;
    other.weighed(1, live);
    long next = unloaded(30 * MB);
    assertThat(host.reserve(next)).isFalse();

    other.stopped(1);
    garbage = live;
    live = 0;
    assertThat(host.reserve(next)).isTrue();
  }

  @Test
  void whatTheApplicationUsesCountsButNotItsGarbage() {
    live = 85 * MB;
    other.weighed(1, 10 * MB);
    long next = unloaded(10 * MB);
    assertThat(host.reserve(next)).isFalse();
    assertThat(host.reserve(unloaded(StateRoom.SMALL_BYTES))).isTrue();

    garbage = live;
    live = 0;
    nanos += Durations.WATCH;
    assertThat(host.reserve(next)).isTrue();
  }

  @Test
  void aSumThatTheHeapDoesNotConfirmHoldsUpNoLoad() {
    other.weighed(1, 500 * MB);
    assertThat(host.reserve(unloaded(10 * MB))).isTrue();
    assertThat(host.reserve(unloaded(10 * MB))).isTrue();
    assertThat(host.excess()).isNotPositive();
  }

  @Test
  void aStateThatIsAloneLoadsWhateverItsEstimate() {
    assertThat(host.reserve(unloaded(200 * MB))).isTrue();
  }

  @Test
  void statesOfUnknownSizeLoadAFewAtATime() {
    LongStream.range(0, 100).forEach(number -> host.stored(number, OptionalLong.empty()));
    assertThat(host.warning()).isEmpty();
    assertThat(LongStream.range(0, 100).filter(host::reserve).count()).isBetween(8L, 32L);

    host.atLeast(0, 100);
    assertThat(host.bytesOf(0)).isEqualTo(100);
    assertThat(host.reserve(99)).isTrue();
  }

  @Test
  void anOldSnapshotDoesNotHideWhatWasWeighed() {
    long number = unloaded(20 * MB);
    host.atLeast(number, MB);
    assertThat(host.bytesOf(number)).isEqualTo(20 * MB);
  }

  @Test
  void aClosedHostCountsNoMore() {
    other.weighed(1, 70 * MB);
    other.close();
    other.weighed(2, 70 * MB);
    assertThat(host.warning()).isEmpty();
  }
}
