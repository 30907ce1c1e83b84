package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.leader.Tenure;
import io.synod.testkit.simulator.Alteration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Quiescent groups whose application runs something at the leader. */
@Tag("simulation")
class TenureInSleepTest {
  /** The default time-outs of the quorum and of hosts. */
  private static final int PROMISED_SECONDS = 5 + 1;

  private ScriptedHosts hosts;

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "paxos", "cheap-paxos", "vertical-paxos", "disk-paxos"})
  void aLeaderThatIsCutOffLosesItsTokenInTime(String variant) {
    long first = sleepWithToken(variant);
    hosts.world().hosts.stream().filter(host -> host != hosts.host(0))
        .forEach(host -> hosts.world().links.cutBoth(hosts.host(0).index(), host.index()));
    hosts.run(PROMISED_SECONDS);
    assertThat(tokens()).isNotEmpty().allMatch(token -> token > first);
    hosts.world().links.heal();
    assertThat(hosts.finish()).isEmpty();
    assertThat(tokens()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "cheap-paxos", "vertical-paxos", "disk-paxos"})
  void theFailureOfAFollowerEndsNoToken(String variant) {
    long first = sleepWithToken(variant);
    hosts.stop(hosts.host(1));
    hosts.run(2 * PROMISED_SECONDS);
    assertThat(tokens()).containsExactly(first);
  }

  private long sleepWithToken(String variant) {
    hosts = new ScriptedHosts(variant, Alteration.NONE);
    hosts.create();
    hosts.clients().finish();
    replicas().forEach(replica -> replica.post(unused -> tenure(replica).watch(true)));
    long token = tenure(hosts.replica(0)).token().orElseThrow();
    hosts.run(15);
    assertThat(hosts.overview(hosts.host(0)).groups().get(0).resting()).isTrue();
    assertThat(tokens()).containsExactly(token);
    return token;
  }

  private Stream<RunningReplica> replicas() {
    return hosts.world().running().stream().flatMap(host -> host.replicas().stream())
        .filter(replica -> replica.group() == hosts.group());
  }

  private static Tenure tenure(RunningReplica replica) {
    return replica.core().orElseThrow().tenure();
  }

  private List<Long> tokens() {
    return replicas().flatMap(replica -> tenure(replica).token().stream()).toList();
  }
}
