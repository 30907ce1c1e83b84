package io.synod.tools.torture.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

/** Which nodes a fault may harm, and which must serve clients. */
class TortureClusterTest {
  @Test
  void anAuxiliaryIsAMemberThatServesNoClients() throws Exception {
    JsonNode status = new ObjectMapper().readTree("""
        {"members": [{"id": "n1", "role": "acceptor"}, {"id": "n2", "role": "learner"},
          {"id": "n3", "role": "auxiliary"}, {"id": "n4", "role": "proposer"},
          {"id": "d1", "role": "passive"}, {"id": "witness", "role": "auxiliary"}]}""");

    assertThat(TortureCluster.members(status)).containsExactly(0, 1, 2, 3);
    assertThat(TortureCluster.replicas(status)).containsExactly(0, 1, 3);
  }
}
