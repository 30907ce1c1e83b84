package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.world.SeededRandom;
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
  void aHostThatHasRunAloneStopsNoOther() {
    newcomers.joinWithOwnCluster(random);
  }
}
