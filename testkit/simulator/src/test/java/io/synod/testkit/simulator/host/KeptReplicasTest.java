package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Era;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.world.EventSimulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host keeps the replica that it has, or else closes its state machine first. */
@Tag("simulation")
class KeptReplicasTest {
  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "vertical-paxos"})
  void aMoveThatIsUndoneEndsInANewEraWithTheSameReplicas(String variant) {
    ScriptedHosts hosts = new ScriptedHosts(variant, Alteration.NONE);
    hosts.create();
    GroupEntry before = hosts.group().entry().orElseThrow();
    Era era = hosts.replica(1).core().orElseThrow().layers().configurations().current();
    hosts.spare().pause(20 * EventSimulator.SECOND);
    hosts.move(hosts.host(0), hosts.spare());
    assertThat(hosts.group().entry().orElseThrow().layout().moving()).isTrue();
    hosts.move(hosts.spare(), hosts.host(0));
    hosts.run(5);
    assertThat(hosts.group().entry().orElseThrow().layout().all())
        .isEqualTo(before.layout().copies());
    assertThat(hosts.replica(1).core().orElseThrow().layers().configurations().current())
        .isGreaterThan(era);
    assertThat(hosts.finish()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "vertical-paxos", "cheap-paxos"})
  void aLeaderIsMadeAgainAtItsHostWithOneStateMachineAtATime(String variant) {
    ScriptedHosts hosts = new ScriptedHosts(variant, Alteration.NONE);
    hosts.create();
    Copy old = hosts.replica(0).plan().copy();
    hosts.move(hosts.host(0), hosts.host(0));
    assertThat(hosts.finish()).isEmpty();
    assertThat(hosts.group().entry().orElseThrow().layout().all()).doesNotContain(old);
  }
}
