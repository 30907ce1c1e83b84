package io.synod.runtime.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.MemoryUsage;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapWatchTest {
  private static final long SECOND = 1_000_000_000L;

  private long used = 10;
  private long live = 10;
  private int collections;
  private boolean collects = true;
  private long now;
  private final HeapWatch heap = new HeapWatch(
      0.8, HeapWatch.Heap.OWN, () -> List.of(new MemoryUsage(0, used, 100, 100)), this::collect);

  private boolean collect() {
    collections++;
    used = collects ? live : used;
    return collects;
  }

  private boolean isFull() {
    return heap.look(now);
  }

  @Test
  void aShortPeakOfASharedHeapCausesNoCollection() {
    HeapWatch shared = new HeapWatch(0.8, HeapWatch.Heap.SHARED,
        () -> List.of(new MemoryUsage(0, used, 100, 100)), this::collect);
    for (long next : new long[] {99, 70, 99}) {
      used = next;
      assertThat(shared.look(now)).isFalse();
    }
    assertThat(collections).isZero();
    live = 99;
    assertThat(shared.look(now)).isTrue();
  }

  @Test
  void garbageDoesNotFillTheHeap() {
    for (int i = 1; i <= 10; i++) {
      used = 95;
      assertThat(isFull()).isFalse();
      assertThat(collections).isEqualTo(i);
    }
  }

  @Test
  void objectsInUseFillTheHeap() {
    live = 90;
    used = 95;
    for (int i = 0; i < 100; i++) {
      assertThat(isFull()).isTrue();
    }
    assertThat(collections).isEqualTo(1);
    now += 10 * SECOND;
    live = 50;
    assertThat(isFull()).isFalse();
  }

  /** Otherwise the node would refuse requests although the heap has only garbage. */
  @Test
  void withoutCollectionsOnRequestItIsNeverFull() {
    collects = false;
    used = 95;
    assertThat(isFull()).isFalse();
  }

  @Test
  void aHeapThatIsOnlyJustFullIsCollectedAgain() {
    live = 82;
    used = 95;
    assertThat(isFull()).isTrue();
    now += 10 * SECOND;
    live = 50;
    assertThat(isFull()).isFalse();
  }
}
