package io.synod.integration.members;

import static io.synod.integration.harness.ClusterShape.named;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Seat;
import io.synod.api.model.Role;
import io.synod.integration.harness.OperatedCluster;
import io.synod.integration.harness.ServersInProcess;
import io.synod.integration.harness.Waiting;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.RealCluster;
import io.synod.tools.cluster.Directories;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a change that has succeeded, the members do what it has promised. */
@Tag("slow")
class PromisedMembersTest {
  @TempDir
  private Path directory;

  private OperatedCluster cluster;
  private ServersInProcess servers;

  @BeforeEach
  void start() throws Exception {
    cluster = new OperatedCluster(named("multi-paxos"), directory, false);
    servers = cluster.servers;
    cluster.start();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void members(String... arguments) {
    servers.at(cluster.first(), "members", arguments).succeeded();
  }

  @Test
  void aNodeThatWasRemovedAndEmptiedVotesWhenItIsAddedAgain() throws Exception {
    Seat seat = cluster.newNode(Role.ACCEPTOR);
    members("add", seat.toString());
    members("remove", seat.id().name());
    servers.stop(seat.id());
    Directories.delete(servers.data(seat.id()));
    servers.start(seat.id(), Map.of());

    members("add", seat.toString());

    cluster.members.add(seat);
    cluster.assertServes();
  }

  @Test
  void theClusterSurvivesNewAddressesForAllAfterALearnerHasReplacedAMember() throws Exception {
    Seat spare = cluster.newNode(Role.LEARNER);
    members("add", spare.toString());
    Seat dead = cluster.members.set(2, spare.as(Role.ACCEPTOR));
    servers.stop(dead.id());
    members("replace", dead.id().name(), spare.as(Role.ACCEPTOR).toString());
    cluster.assertServes();

    cluster.members.forEach(seat -> servers.stop(seat.id()));
    cluster.members.replaceAll(seat -> Seat.parse(seat.id() + "@127.0.0.1:" + FreePorts.one()));
    cluster.edit("synod.members", RealCluster.text(cluster.members));
    for (Seat seat : cluster.members) {
      servers.start(seat.id(), Map.of());
    }

    cluster.write(cluster.first());
    Waiting.eventually(() -> assertThat(servers.get(cluster.first(), "/status").toString())
        .contains("has stored other addresses"));
    servers.at(cluster.first(), "leader", "transfer", cluster.first().name()).succeeded();
    members("set", RealCluster.text(cluster.members));
    cluster.assertServes();
  }

  @Test
  void oneOfThreeProcessesRestartsWithTwoDisks() throws Exception {
    cluster.members.addAll(cluster.newPassives(named("disk-paxos")).subList(0, 2));
    members("set", RealCluster.text(cluster.members));
    cluster.assertServes();

    cluster.processes().forEach(seat -> servers.stop(seat.id()));
    servers.start(cluster.first(), Map.of());

    cluster.write(cluster.first());
    assertThat(servers.get(cluster.first(), "/status").path("speaking").asBoolean()).isTrue();
  }
}
