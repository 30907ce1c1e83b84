package io.synod.replication.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ReplicationMessage.ResultList;
import io.synod.api.model.InstanceId;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeptHashesTest {
  @Test
  void itAnswersLikeAMapWhileItGrowsAndShrinks() {
    Random random = new Random(1);
    KeptHashes kept = new KeptHashes(InstanceId.NONE);
    TreeMap<Long, byte[]> all = new TreeMap<>(Map.of(0L, new byte[0]));
    for (long at = 1; at < 3_000; at += 1 + random.nextInt(3)) {
      byte[] entries = new byte[2 + random.nextInt(200)];
      random.nextBytes(entries);
      int limit = at % 1_000 < 500 ? 20_000 : 500;
      kept.forgetAbove(limit);
      kept.add(InstanceId.of(at), -at, 7 * at, entries, entries.length);
      all.put(at, entries);

      long forgotten = kept.forgotten().number();
      long asked = random.nextLong(forgotten, at + 1);
      assertThat(all.subMap(forgotten + 1, at).values().stream().mapToInt(one -> one.length).sum())
          .isLessThan(limit);
      assertThat(kept.sumAt(InstanceId.of(asked))).isEqualTo(7 * all.floorKey(asked));
      assertThat(kept.of(InstanceId.of(asked)).map(ResultList.Hashes::entries).orElse(null))
          .isEqualTo(asked == forgotten ? null : all.get(asked));
      assertThat(kept.after(InstanceId.of(asked), 1 << 20).stream().map(one -> -one.sum()).toList())
          .isEqualTo(List.copyOf(all.tailMap(asked + 1).keySet()));
    }
  }
}
