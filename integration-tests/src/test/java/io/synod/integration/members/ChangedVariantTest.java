package io.synod.integration.members;

import static io.synod.integration.harness.Waiting.eventuallyInParallel;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.integration.harness.ClusterShape;
import io.synod.integration.harness.OperatedCluster;
import io.synod.integration.harness.Procedures;
import io.synod.integration.harness.Procedures.Procedure;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster has changed its variant, and the files of its nodes may not say so. */
@Tag("slow")
class ChangedVariantTest {
  private static final NodeId N3 = NodeId.of("n3");

  @TempDir
  private Path directory;

  @ParameterizedTest(name = "from {0} to {1}, with {2} in the files")
  @CsvSource({
      "multi-paxos, vertical-paxos, multi-paxos", "vertical-paxos, multi-paxos, multi-paxos"})
  void membersAreReplacedAndNewClustersFounded(String from, String to, String inFiles)
      throws Exception {
    try (OperatedCluster cluster = new OperatedCluster(withMaster(from), directory, false)) {
      cluster.start();
      cluster.servers.change(cluster.first(), "variant", to);
      cluster.edit("synod.variant", inFiles);

      Procedures procedures = new Procedures(cluster);
      for (Procedure procedure
          : List.of(Procedure.REPLACE, Procedure.BACKUP, Procedure.RESTORE, Procedure.FORCE)) {
        assertThat(procedures.run(procedure)).as(procedure.name()).isEmpty();
      }
    }
  }

  @Test
  void aNodeWithoutTheMasterOfItsClusterServesAndWarns() throws Exception {
    try (OperatedCluster cluster =
        new OperatedCluster(withMaster("multi-paxos"), directory, false)) {
      cluster.start();
      cluster.servers.at(cluster.first(), "members", "variant", "vertical-paxos").succeeded();
      awaitAtN3(cluster, "/members", "authority", "master");

      restartN3(cluster, Map.of("synod.master.servers", ""));

      awaitAtN3(cluster, "/status", "warning", "synod.master.servers is missing", "cannot lead");
    }
  }

  @Test
  void aNodeWithADiskInADisklessClusterServesAndWarns() throws Exception {
    try (OperatedCluster cluster =
        new OperatedCluster(ClusterShape.named("crash-stop"), directory, false)) {
      cluster.start();
      cluster.servers.at(cluster.first(), "members", "quorum", "diskless").succeeded();

      restartN3(cluster, Map.of("synod.storage", "file", "synod.storage.new-incarnation", "true"));

      awaitAtN3(cluster, "/status", "warning", "synod.storage", "does not get its vote back");
    }
  }

  /** A shape of this name gets a master. */
  private static ClusterShape withMaster(String variant) {
    return new ClusterShape("vertical-paxos", Map.of("synod.variant", variant),
        Collections.nCopies(3, Role.ACCEPTOR), below -> List.of(), ids -> "majority");
  }

  /** Returns when the node has taken a write. */
  private static void restartN3(OperatedCluster cluster, Map<String, String> keys)
      throws Exception {
    cluster.servers.stop(N3);
    cluster.servers.start(N3, keys);
    cluster.write(N3);
  }

  private static void awaitAtN3(
      OperatedCluster cluster, String path, String field, String... parts) {
    eventuallyInParallel(() ->
        assertThat(cluster.servers.get(N3, path).path(field).asText()).contains(parts));
  }
}
