package io.synod.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RestoredLeasesTest {
  @Test
  void newTokensAreAboveTheFloorAndGrantsKeepTheirs() {
    Machine machine = new Machine();
    machine.apply("LEASE", "ACQUIRE", "door", "ann", "9");

    machine.tokenFloor = 5000;

    assertThat(machine.apply("LEASE", "ACQUIRE", "gate", "bob", "9")).isEqualTo(":5001");
    assertThat(machine.apply("LEASE", "ACQUIRE", "door", "ann", "9")).isEqualTo(":1");
    assertThat(machine.apply("LEASE", "RELEASE", "door", "1")).isEqualTo(":1");
    assertThat(machine.apply("LEASE", "ACQUIRE", "door", "ann", "9")).isEqualTo(":5002");
  }
}
