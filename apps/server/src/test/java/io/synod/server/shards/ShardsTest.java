package io.synod.server.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShardsTest {
  @Test
  void theAnnouncedRangesAreTheSlotsOfEachShard() {
    for (int count : new int[] {1, 3, 16, 200, 1_000, Shards.MAX}) {
      Shards shards = new Shards(count);
      assertThat(shards.lastSlot(count - 1)).isEqualTo(Shards.SLOTS - 1);
      for (int shard = 0; shard < count; shard++) {
        assertThat(shards.of(shards.firstSlot(shard))).isEqualTo(shard);
        assertThat(shards.of(shards.lastSlot(shard))).isEqualTo(shard);
      }
    }
  }

  @Test
  void thePreferredLeaderIsAnnouncedUnlessItsCopyIsNew() {
    assertThat(order("abc", "", "b", false)).isEqualTo("bac");
    assertThat(order("abd", "c", "b", true)).isEqualTo("bacd");
    assertThat(order("abd", "c", "d", true)).isEqualTo("abcd");
    assertThat(order("d", "c", "d", true)).isEqualTo("cd");
  }

  private static String order(String hosts, String leaving, String leader, boolean moving) {
    return String.join("", ShardMap.bestFirst(new GroupInfo(new GroupId("shard-0", 1),
        "multi-paxos", names(hosts), names(leaving), NodeId.of(leader), moving))
        .stream().map(NodeId::name).toList());
  }

  private static List<NodeId> names(String letters) {
    return letters.chars().mapToObj(Character::toString).map(NodeId::of).toList();
  }

  @Test
  void aHostWhoseReplicaRestartsComesLast() {
    List<NodeId> hosts = List.of(NodeId.of("a"), NodeId.of("b"));
    assertThat(ShardMap.bestFirst(new GroupInfo(new GroupId("shard-0", 1), "multi-paxos", hosts,
        List.of(), hosts.get(0), true, Optional.of(hosts.get(0))))).endsWith(hosts.get(0));
  }
}
