package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.tools.cluster.Directories;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host starts with an empty directory, or with that of another cluster. */
@Tag("slow")
class OtherClusterOfHostsTest {
  @TempDir
  private Path directory;
  private CounterHosts hosts;
  private List<String> groups;

  @BeforeEach
  void prepare() {
    hosts = new CounterHosts(directory, 1);
  }

  @AfterEach
  void stop() {
    hosts.close();
  }

  private void growFromOneHost() throws Exception {
    hosts.start(1, 2, 3);
    hosts.untilAll(group -> CounterHosts.isWhole(group) && group.info().hosts().size() == 3);
    groups = hosts.create("multi-paxos");
    hosts.assertCountTo(1, groups);
  }

  private void awaitProblem(int host, String text) {
    await().atMost(CounterHosts.PATIENCE).untilAsserted(() -> assertThat(
        join(hosts.host(host).overview()).problems()).anyMatch(problem -> problem.contains(text)));
  }

  private void emptyAndRejoin(int host, long count) throws Exception {
    hosts.stop(host);
    Directories.delete(hosts.data(host));
    hosts.start(host);
    await().atMost(CounterHosts.PATIENCE)
        .until(() -> join(hosts.host(host).replica("g0")).isPresent());
    hosts.untilAll(CounterHosts::isWhole);
    hosts.assertCountTo(count, groups);
  }

  @Test
  void anEmptiedFirstHostJoinsItsCluster() throws Exception {
    growFromOneHost();
    emptyAndRejoin(1, 2);
  }

  @Test
  void aSecondClusterOfOneHostStopsServingAndTheFirstGoesOn() throws Exception {
    growFromOneHost();
    hosts.stop(1, 2, 3);
    Directories.delete(hosts.data(1));
    hosts.start(1);
    hosts.assertCountTo(1, hosts.create("multi-paxos"));

    hosts.start(2, 3);

    awaitProblem(1, "second cluster");
    assertThatThrownBy(() -> join(hosts.host(1).replica("g0")))
        .hasMessageContaining("second cluster");
    await().atMost(CounterHosts.PATIENCE).until(() -> join(hosts.host(2).overview()),
        seen -> seen.problems().isEmpty() && !seen.warnings().isEmpty());
    emptyAndRejoin(1, 2);
  }

  @Test
  void theKeyForbidsFounding() throws Exception {
    hosts.keys.put("synod.bootstrap", "false");
    hosts.start(1);
    awaitProblem(1, "synod.bootstrap = false");
    await().during(Duration.ofSeconds(3)).until(() -> join(hosts.any().overview()),
        seen -> seen.hosts().isEmpty());
  }
}
