package io.synod.integration.members;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The procedures that make new stores, in a cluster that has changed its authority. */
@Tag("slow")
class ChangedVariantTest {
  @TempDir
  private Path directory;

  @ParameterizedTest(name = "from {0} to {1}, with {2} in the files")
  @CsvSource({
      "multi-paxos, vertical-paxos, multi-paxos", "vertical-paxos, multi-paxos, multi-paxos"})
  void membersAreReplacedAndNewClustersFounded(String from, String to, String inFiles)
      throws Exception {
    // A shape of this name gets a master.
    ClusterShape shape = new ClusterShape("vertical-paxos", Map.of("synod.variant", from),
        Collections.nCopies(3, Role.ACCEPTOR), below -> List.of(), ids -> "majority");
    try (OperatedCluster cluster = new OperatedCluster(shape, directory, false)) {
      cluster.start();
      cluster.servers.at(cluster.first(), "members", "variant", to).succeeded();
      cluster.edit("synod.variant", inFiles);

      Procedures procedures = new Procedures(cluster);
      for (Procedure procedure
          : List.of(Procedure.REPLACE, Procedure.BACKUP, Procedure.RESTORE, Procedure.FORCE)) {
        assertThat(procedures.run(procedure)).as(procedure.name()).isEmpty();
      }
    }
  }
}
