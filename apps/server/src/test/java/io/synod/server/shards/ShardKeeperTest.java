package io.synod.server.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupStatus;
import io.synod.api.plugin.Settings;
import io.synod.server.FakeHost;
import io.synod.server.ServerSettings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A cluster of an earlier release has only the names of its groups. */
class ShardKeeperTest {
  /** The groups in the order of their creation, of which shard-0 and shard-1 are left. */
  private static FakeHost after(String... created) {
    FakeHost host = new FakeHost() {
      @Override
      public Optional<GroupId> lastGroup(String name) {
        return Optional.of(new GroupId(name, List.of(created).indexOf(name)))
            .filter(id -> id.generation() >= 0);
      }
    };
    host.add("shard-0", GroupStatus.Health.HEALTHY, false);
    host.add("shard-1", GroupStatus.Health.HEALTHY, false);
    return host;
  }

  private static boolean agrees(FakeHost host, int count) {
    ShardKeeper keeper =
        new ShardKeeper(host, Settings.DEFAULTS.with(ServerSettings.KV_SHARDS, count));
    keeper.start();
    return keeper.isAgreed();
  }

  @Test
  void aDeletedLastShardStillCountsAndIsNotCreated() {
    FakeHost host = after("shard-2", "shard-0", "shard-1");
    assertThat(agrees(host, 2)).isFalse();
    assertThat(agrees(host, 3)).isTrue();
    assertThat(host.changes).isEmpty();
  }

  @Test
  void theAdoptedNumberCountsWhateverGroupsThereHaveBeen() {
    FakeHost host = after("shard-1", "shard-0", "shard-2");
    assertThat(agrees(host, 2)).isTrue();
    assertThat(agrees(host, 3)).isFalse();
  }
}
