package io.synod.replication.log;

import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.QuickHash;
import io.synod.api.model.LogPoint;
import io.synod.api.storage.SnapshotContent;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LogDigestsTest {
  private static final long THREE = 0xee1edcd27f905026L;

  private static long hash(int size, int change) {
    byte[] bytes = new byte[size];
    bytes[0] = 1;
    if (change > 0) {
      bytes[change] = 1;
    }
    return QuickHash.of(bytes);
  }

  private static LogDigests of(int instances) {
    LogDigests log = new LogDigests();
    for (int i = 1; i <= instances; i++) {
      log.add(at(i), hash(4, i % 4));
    }
    return log;
  }

  private static byte[] snapshot(LogDigests log) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    log.before(new SnapshotContent() {
      @Override
      public void writeTo(java.io.OutputStream rest) throws IOException {
        rest.write(7);
      }
    }).writeTo(out);
    return out.toByteArray();
  }

  @Test
  void everyByteOfAValueCounts() {
    Set<Long> digests = new HashSet<>();
    int values = 0;
    for (int size = 2; size < 90; size++) {
      for (int change = 0; change < size; change++) {
        digests.add(hash(size, change));
        values++;
      }
    }
    assertThat(digests).hasSize(values);
  }

  /** Replicas may run on different machines; another result would stop them. */
  @Test
  void theDigestIsTheSameEverywhere() {
    assertThat(of(3).last()).isEqualTo(new LogPoint(at(3), THREE));
  }

  @Test
  void digestsDifferForeverAfterOneDifference() {
    LogDigests one = of(5);
    LogDigests other = of(5);
    one.add(at(6), hash(9, 1));
    other.add(at(6), hash(9, 2));
    assertThat(other.has(one.at(at(5)))).isTrue();
    for (int i = 7; i < 100; i++) {
      one.add(at(i), hash(3, 0));
      other.add(at(i), hash(3, 0));
      assertThat(other.has(one.last())).isFalse();
    }
  }

  @Test
  void onlyTheDigestsOfTheLastInstancesAreKept() {
    LogDigests log = of(LogDigests.MAX + 10);
    assertThat(log.knows(at(10))).isFalse();
    assertThat(log.knows(at(11))).isTrue();
    assertThat(log.has(of(11).last())).isTrue();
    assertThat(log.knows(at(LogDigests.MAX + 11))).isFalse();
  }

  @Test
  void aSnapshotContainsTheDigests() throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(snapshot(of(200))));
    LogDigests restored = of(3);
    restored.readFrom(ByteBuffer.wrap(in.readNBytes(LogDigests.HEADER)), in);
    assertThat(in.read()).as("the rest follows").isEqualTo(7);
    assertThat(restored.last()).isEqualTo(of(200).last());
    assertThat(restored.has(of(100).last())).isTrue();
    restored.add(at(201), hash(4, 1));
    assertThat(restored.last()).isEqualTo(of(201).last());
  }

  @Test
  void aSnapshotWithAnImpossibleCountIsRefused() {
    for (int count : new int[] {0, -1, LogDigests.MAX + 1}) {
      ByteBuffer header = ByteBuffer.allocate(12).putLong(1).putInt(count).flip();
      assertThatThrownBy(() ->
          new LogDigests().readFrom(header, new DataInputStream(InputStream.nullInputStream())))
          .isInstanceOf(IOException.class).hasMessageContaining(count + " digests");
    }
  }
}
