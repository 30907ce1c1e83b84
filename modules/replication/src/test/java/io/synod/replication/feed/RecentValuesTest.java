package io.synod.replication.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.effect.AppliedValue;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecentValuesTest {
  @Test
  void itAnswersLikeAListForValuesOfAnySize() {
    Random random = new Random(1);
    RecentValues queue = new RecentValues();
    List<AppliedValue> list = new ArrayList<>();
    for (int instance = 1; instance <= 2_000; instance++) {
      list.add(value(instance, random));
      queue.add(list.get(list.size() - 1));
      for (int i = random.nextInt(100) == 0 ? random.nextInt(list.size() + 1) : 0; i > 0; i--) {
        list.remove(0);
        queue.removeFirst();
      }
      int wanted = random.nextInt(Math.min(list.size(), 60) + 1);
      List<List<?>> read = new ArrayList<>();
      queue.newest(wanted).forEachRemaining(value -> read.add(content(value)));

      assertThat(read).isEqualTo(
          list.stream().skip(list.size() - wanted).map(RecentValuesTest::content).toList());
      assertThat(queue.count()).isEqualTo(list.size());
      assertThat(queue.bytes()).isEqualTo(list.stream().mapToLong(AppliedValue::size).sum());
    }
  }

  private static AppliedValue value(int instance, Random random) {
    byte[] entry = new byte[1 + random.nextInt(random.nextInt(20) == 0 ? 5_000 : 200)];
    random.nextBytes(entry);
    return new AppliedValue(random.nextLong(),
        new LogPoint(InstanceId.of(instance), random.nextLong()), instance,
        Batch.encode(instance, List.of(entry)), BitSet.valueOf(new long[] {random.nextInt(600)}),
        Collections.nCopies(random.nextInt(3), new AppliedValue.Event(instance, entry)));
  }

  private static List<?> content(AppliedValue value) {
    return List.of(value.digestBefore(), value.point(), value.timeMillis(), value.value(),
        value.commands(), value.events().stream()
            .map(event -> List.of(event.index(), ByteBuffer.wrap(event.bytes()))).toList());
  }
}
