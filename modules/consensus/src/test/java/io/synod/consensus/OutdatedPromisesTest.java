package io.synod.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.consensus.RoundBasedConsensus.Status;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.quorum.FlexiblePlugin;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.register.AcceptorKind;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** A promise that is older than the activation of an era does not count for that era. */
class OutdatedPromisesTest {
  /** Its write quorums {n1, n2} and {n4, n5} do not meet. */
  private static final Configuration NEXT = of("flexible:write=2", 1, 2, 4, 5);

  private final World world = new World(ConsensusMode.FAST, of("flexible:write=3", 1, 2, 3, 4, 5),
      new Layers(AcceptorKind.STABLE, new FlexiblePlugin(), new LogReconfigPlugin()::create));

  private static Configuration of(String quorum, int... ids) {
    return new Configuration(
        Arrays.stream(ids).mapToObj(n -> Member.initial("n" + n, "h:" + n)).toList(), quorum);
  }

  private void connectOnly(String ids) {
    world.hold(sent -> !ids.contains(sent.from().name()) || !ids.contains(sent.to().name()));
  }

  @Test
  void aLeaderThatHearsOfAnActiveEraWhileItReadsDoesNotOpenThatEra() {
    WorldNode late = world.node(NodeId.of("n5"));
    connectOnly("n1 n5");
    late.lead();
    world.run();

    activateNextInAHigherBallot();
    // Of all that, n4 hears only that the era is active. Then it gets the old 1a.
    world.node(NodeId.of("n4")).configurations().activate(new Era(1), NEXT);
    connectOnly("n4 n5");
    world.run();

    assertThat(late.configurations().active()).isEqualTo(new Era(1));
    assertThat(late.proposer().status()).isEqualTo(Status.PREPARING);
    world.hold(sent -> false);
    world.run();
    assertThat(late.deposedBy()).as("a new read meets the higher ballot").isNotEmpty();
  }

  private void activateNextInAHigherBallot() {
    WorldNode leader = world.node(World.N1);
    connectOnly("n1 n2 n3");
    leader.proposer().onBallotSeen(leader.promised());
    leader.lead();
    world.run();
    leader.proposer().propose(new Reconfigure(Era.ZERO, NEXT).encode());
    world.run();
    world.node(World.N2).learnFrom(leader);
    leader.learnFrom(leader);
    world.run();
    assertThat(leader.configurations().active()).isEqualTo(new Era(1));
  }
}
