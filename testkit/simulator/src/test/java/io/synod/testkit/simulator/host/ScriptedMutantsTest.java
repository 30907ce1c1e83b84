package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.mutation.HostMutants;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mutants of hosts that need a certain order of faults. Sound hosts pass the same script. */
@Tag("simulation")
class ScriptedMutantsTest {
  private static final long PAUSE = 10 * EventSimulator.SECOND;

  @Test
  void aRestartWaitsForAPeerThatGetsNoThread() {
    check("restart-impatient", "multi-paxos", "RestartAwaitsLivePeers", hosts -> {
      hosts.replica(1).pause(PAUSE, false);
      hosts.stop(hosts.host(2));
      hosts.run(2);
      hosts.host(2).start();
      hosts.run(10);
    });
  }

  @Test
  void aLeaderThatWasStuckInALiveHostAnswersNoReadAlone() {
    check("read-by-liveness", "multi-paxos", "Linearizability", hosts -> {
      IntStream.range(0, 3).mapToObj(hosts::replica)
          .filter(replica -> replica.process().orElseThrow().leading()).findFirst().orElseThrow()
          .pause(PAUSE, true);
      hosts.run(12);
    });
  }

  @Test
  void theMasterRefusesADirectoryThatLacksAStart() {
    check("start-unchecked", "vertical-paxos", "OldHostRefused", hosts -> {
      HostDisk.Image image = hosts.host(1).disk().copy();
      hosts.restart(hosts.host(1));
      hosts.run(5);
      hosts.startWith(hosts.host(1), image, SimulatedHost.Content.OUTDATED);
      hosts.run(5);
    });
  }

  @Test
  void aSuspendedCopyWaitsForTheLastAcceptor() {
    check("suspended-copy-promoted", "vertical-paxos", "WriteCommit", hosts -> {
      hosts.stop(hosts.host(1));
      hosts.run(5);
      hosts.stop(hosts.host(0));
      hosts.host(1).start();
      hosts.run(8);
      hosts.host(0).start();
    });
  }

  private static void check(
      String mutant, String variant, String property, Consumer<ScriptedHosts> script) {
    assertThat(run(variant, Alteration.NONE, script)).isEmpty();
    List<Violation> found = run(variant, HostMutants.named(mutant).alteration(), script);
    assertThat(found).as("%s", found).extracting(Violation::property).startsWith(property);
  }

  private static List<Violation> run(
      String variant, Alteration alteration, Consumer<ScriptedHosts> script) {
    ScriptedHosts hosts = new ScriptedHosts(variant, alteration);
    hosts.create();
    script.accept(hosts);
    return hosts.finish();
  }
}
