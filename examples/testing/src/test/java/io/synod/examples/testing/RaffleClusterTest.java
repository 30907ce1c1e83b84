package io.synod.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.Outcome;
import io.synod.junit.SynodCluster;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RaffleClusterTest {
  @RegisterExtension
  static final SynodCluster CLUSTER = SynodCluster.of(Raffle::new);

  @Test
  void aTicketSurvivesItsLeader() throws Exception {
    String leader = CLUSTER.leader();
    submit(leader, Raffle.enter("Ada"));

    CLUSTER.kill(leader);

    assertThat(submit(CLUSTER.leader(), Raffle.draw())).isEqualTo("Ada");
  }

  private static String submit(String node, byte[] command) throws Exception {
    Outcome outcome =
        CLUSTER.node(node).submit(command).toCompletableFuture().get(1, TimeUnit.MINUTES);
    return new String(((Outcome.Applied) outcome).result(), StandardCharsets.UTF_8);
  }
}
