package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.join;
import static io.synod.integration.hosts.CounterHosts.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.HostChange;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class GroupWithLostRowTest {
  private static final List<String> GROUP = List.of("g");

  @TempDir
  private Path directory;

  @Test
  void itServesAndNamesTheChangeThatRepairsIt() throws Exception {
    try (CounterHosts hosts = new CounterHosts(directory)) {
      hosts.start(1, 2, 3, 4, 5);
      hosts.until(all -> all.hosts().size() == 5);
      join(hosts.any().create(
          GroupSpec.named("g").on(List.of(name(1), name(2), name(4), name(5)))));
      join(hosts.any().change(HostChange.Configure.of(GROUP).quorum("grid:rows=2")));
      hosts.untilAll(CounterHosts::isWhole);
      hosts.assertCountTo(1, GROUP);
      hosts.until(all -> all.groups().get(0).leader().equals(Optional.of(name(1))));

      hosts.stop(4, 5);

      GroupStatus group = hosts.until(all -> all.groups().get(0).problems().toString()
          .contains("'synod groups change NAME --copies 2 --quorum majority'")).groups().get(0);
      assertThat(group.health()).isEqualTo(GroupStatus.Health.DEGRADED);
      assertThat(group.tolerates()).hasValue(0);
      assertThat(group.needs()).contains(name(1), name(2));
      join(hosts.any().change(HostChange.Configure.of(GROUP).copies(2).quorum("majority")));
      hosts.until(all -> CounterHosts.isWhole(all.groups().get(0)));
      hosts.assertCountTo(2, GROUP);
    }
  }
}
