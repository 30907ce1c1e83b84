package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.runtime.node.BackupHeader;
import io.synod.server.shards.Shards;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.util.JedisClusterCRC16;

class ShardSlotsTest {
  private static final ShardSlots TARGET = new ShardSlots(new Shards(2), 0);

  /** For a backup without slots, which has the keys of the first of so many shards. */
  private static Optional<String> refusal(String cluster, int shards, int keys) {
    return TARGET.refusal(new BackupHeader(cluster, InstanceId.of(1)), each ->
        IntStream.iterate(0, i -> i + 1).mapToObj(i -> ("k" + i).getBytes(StandardCharsets.UTF_8))
            .filter(key -> new Shards(shards).of(JedisClusterCRC16.getSlot(key)) == 0).limit(keys)
            .forEach(each));
  }

  @Test
  void aBackupWithoutSlotsIsJudgedByItsNameAndItsKeys() {
    IntStream.range(0, 100).forEach(keys -> assertThat(refusal("shard-0.9", 2, keys)).isEmpty());
    assertThat(refusal("shard-1.9", 2, 0).orElseThrow()).contains("is of shard-1");
    assertThat(refusal("shard-0.9", 1, 20).orElseThrow()).contains("has keys from slot");
    assertThat(refusal("shard-0.9", 4, 100).orElseThrow()).contains("only keys of shard-0 of 4");
    assertThat(refusal("synod", 1, 20).orElseThrow()).contains("has keys from slot");
    assertThat(refusal("synod", 4, 100)).isEmpty();
  }

  @Test
  void anEmptyBackupOfAnotherLayoutIsRefused() {
    BackupHeader header = new BackupHeader(
        "shard-0.9", InstanceId.of(1), "", new ShardSlots(new Shards(4), 0).name());
    assertThat(TARGET.refusal(header, each -> {}).orElseThrow()).contains("is of shard-0 of 4");
  }
}
