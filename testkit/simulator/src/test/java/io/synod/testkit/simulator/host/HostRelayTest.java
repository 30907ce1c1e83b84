package io.synod.testkit.simulator.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.Alteration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulated hosts register like those of a release without relays, and refuse each such call. */
@Tag("simulation")
class HostRelayTest {
  private static List<String> answersToARelay(int secondsAfterStart) {
    ScriptedHosts hosts = new ScriptedHosts("multi-paxos", Alteration.NONE, 3, secondsAfterStart);
    List<String> answers = new ArrayList<>();
    hosts.firstFounder().running().orElseThrow().ask(core -> core.relay(
        hosts.world().hosts.get(1).id(), new byte[1],
        answer -> answers.add(new String(answer.bytes(), UTF_8))));
    hosts.run(5);
    return answers;
  }

  @Test
  void aHostThatIsNotInTheDirectoryYetIsNotTakenForAnEarlierRelease() {
    assertThat(answersToARelay(0)).singleElement().asString().doesNotContain("upgrade it");
  }

  @Test
  void aHostThatHasRegisteredWithoutRelaysGetsNone() {
    assertThat(answersToARelay(2)).singleElement().asString().contains("upgrade it");
  }
}
