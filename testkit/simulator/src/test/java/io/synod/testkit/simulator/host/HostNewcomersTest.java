package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.transport.PeerAddress;
import io.synod.peers.timing.Durations;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The host that serves wins over one that comes later. */
@Tag("simulation")
class HostNewcomersTest {
  private final ScriptedHosts hosts = new ScriptedHosts("multi-paxos", Alteration.NONE);
  private final HostNewcomers newcomers = new HostNewcomers(hosts.world(), hosts.console().time());
  private final SeededRandom random = hosts.world().simulator.stream("test");

  @AfterEach
  void nothingIsViolated() {
    assertThat(hosts.world().simulator.violations()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void aRunningHostKeepsItsName(boolean copied, boolean handshakes) {
    newcomers.useNameTwice(random, copied, handshakes);
  }

  @Test
  void anEmptiedFounderAtANewAddressGivesWayWhenTheCallsLast() {
    ScriptedHosts first = new ScriptedHosts("multi-paxos", Alteration.NONE, 1, 3);
    HostWorld second = newcomers.newWorld(random, 1, Alteration.NONE);
    SimulatedHost emptied = second.hosts.get(0);
    SimulatedHost caller = first.spare();
    PeerAddress moved = new PeerAddress("moved", 1);
    emptied.configure(moved, Map.of(emptied.id(), moved));
    caller.configure(caller.address(), emptied.founders());
    first.world().hosts.forEach(first::stop);
    first.world().network.addresses().lead(moved, second.network.addresses(), emptied.id());
    HostConsole console = first.console();

    console.time().beside(second.simulator, "the emptied founder", () -> {
      emptied.start();
      console.awaitReady(emptied, "it has started");
      caller.start();
      console.time().pass(Durations.SELDOM / 2);
      assertThat(console.isReady(emptied)).as("the caller's file may be wrong").isTrue();
      console.time().pass(Durations.SELDOM);
      assertThat(console.overview(emptied).orElseThrow().problems())
          .anyMatch(text -> text.contains("second cluster"));
    });
  }

  @Test
  void aHostThatHasRunAloneStopsNoOther() {
    newcomers.joinWithOwnCluster(random);
  }
}
