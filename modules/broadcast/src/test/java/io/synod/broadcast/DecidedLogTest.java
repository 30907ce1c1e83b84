package io.synod.broadcast;

import static io.synod.broadcast.Samples.value;
import static io.synod.broadcast.Samples.values;
import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.Invariant;
import io.synod.api.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The log has no gaps; only decisions in a snapshot are deleted. */
class DecidedLogTest {
  private static final int SIZE = value(1).size();

  private final DecidedLog log = new DecidedLog(3L * SIZE);

  private void append(int from, int to) {
    for (int i = from; i <= to; i++) {
      log.append(at(i), value(i));
    }
  }

  @Test
  void itBeginsEmptyAtInstanceOne() {
    assertThat(log.decided()).isEqualTo(at(0));
    assertThat(log.retained()).isEqualTo(at(1));
  }

  @Test
  void aLargeNewestValueGoesOnceASnapshotHasIt() {
    DecidedLog roomy = new DecidedLog(1 << 20);
    roomy.append(at(1), Batch.encode(1, List.of(new byte[100_000])));
    roomy.shrinkTo(50_000);
    assertThat(roomy.size()).isPositive();
    roomy.snapshotAt(at(1));
    roomy.shrinkTo(50_000);
    assertThat(roomy.size()).isZero();
  }

  @Test
  void aGapIsRefused() {
    append(1, 2);
    assertThatThrownBy(() -> log.append(at(4), value(4))).isInstanceOf(Invariant.Broken.class)
        .hasMessage("decision of 4 after 2");
    assertThatThrownBy(() -> log.append(at(2), value(2))).isInstanceOf(Invariant.Broken.class);
  }

  @Test
  void decisionsOutsideASnapshotAreKept() {
    append(1, 10);
    assertThat(log.retained()).isEqualTo(at(1));
    assertThat(log.from(at(1), 1)).isEqualTo(values(1));
  }

  @Test
  void decisionsInASnapshotAreDeletedBeyondTheLimit() {
    append(1, 10);
    log.snapshotAt(at(9));
    assertThat(log.retained()).as("three are retained").isEqualTo(at(8));
    append(11, 12);
    assertThat(log.retained()).as("9 is in the snapshot, 10 is not").isEqualTo(at(10));
    assertThat(log.decided()).isEqualTo(at(12));
    assertThat(log.from(at(10), 1)).isEqualTo(values(10));
  }

  @Test
  void eachValueIsTakenOnceAndUnchanged() {
    append(1, 5);
    log.snapshotAt(at(2));
    Value last = value(6);
    log.append(at(6), last);
    assertThat(log.take(at(3))).isEqualTo(value(3));
    assertThat(log.take(at(4))).isEqualTo(value(4));
    assertThat(log.take(at(6))).isSameAs(last);
  }

  @Test
  void valuesOfAllSizesAreReadBack() {
    DecidedLog large = new DecidedLog(1 << 20);
    Random random = new Random(7);
    List<Value> all = new ArrayList<>();
    for (int i = 1; i <= 600; i++) {
      byte[] bytes = new byte[1 + random.nextInt(i % 50 == 0 ? 2 << 20 : 9000)];
      random.nextBytes(bytes);
      bytes[0] = 1;
      all.add(Value.of(bytes));
      large.append(at(i), all.get(i - 1));
      if (i % 20 == 0) {
        large.snapshotAt(at(i - 5));
        int from = (int) large.retained().number();
        assertThat(large.from(at(from), Integer.MAX_VALUE)).isEqualTo(all.subList(from - 1, i));
      }
    }
    assertThat(large.retained()).isGreaterThan(at(300));
  }

  @Test
  void anOlderSnapshotChangesNothing() {
    append(1, 3);
    log.snapshotAt(at(3));
    log.snapshotAt(at(1));
    append(4, 6);
    assertThat(log.retained()).isEqualTo(at(4));
  }

  @Test
  void aRangeContainsAtLeastOneValue() {
    append(1, 5);
    assertThat(log.from(at(2), 1)).isEqualTo(values(2));
    assertThat(log.from(at(2), 2 * SIZE)).isEqualTo(values(2, 3));
    assertThat(log.from(at(2), 2 * SIZE + 1)).isEqualTo(values(2, 3));
    assertThat(log.from(at(2), 100 * SIZE)).isEqualTo(values(2, 3, 4, 5));
    assertThat(log.from(at(6), 100)).isEmpty();
  }

  @Test
  void anInstalledSnapshotKeepsLaterDecisions() {
    append(1, 5);
    log.install(at(3));
    assertThat(log.retained()).isEqualTo(at(4));
    assertThat(log.from(at(4), 100 * SIZE)).isEqualTo(values(4, 5));
    log.install(at(9));
    assertThat(log.retained()).isEqualTo(at(10));
    assertThat(log.decided()).isEqualTo(at(9));
    append(10, 10);
    assertThat(log.from(at(10), 1)).isEqualTo(values(10));
  }

  @Test
  void deletingManyDecisionsKeepsTheOthers() {
    append(1, 6000);
    log.snapshotAt(at(5000));
    append(6001, 6010);
    assertThat(log.retained()).isEqualTo(at(5001));
    assertThat(log.from(at(5001), 1)).isEqualTo(values(5001));
    assertThat(log.from(at(6010), 1)).isEqualTo(values(6010));
    assertThat(log.decided()).isEqualTo(at(6010));
  }

  @Test
  void whatNoSnapshotContainsStaysWhileItIsNeeded() {
    DecidedLog kept = new DecidedLog(1 << 20);
    for (int i = 1; i <= 5; i++) {
      kept.append(at(i), value(i));
    }
    kept.snapshotAt(at(2));
    kept.keepWhile(() -> true);
    kept.shrinkTo(0);
    assertThat(kept.retained()).isEqualTo(at(3));
  }
}
