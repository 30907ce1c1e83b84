package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupStatus;
import io.synod.api.host.Overview;
import io.synod.host.HostContext;
import io.synod.testkit.decorator.ForwardingEnvironment;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator reads from the overview: whether a host is ready, and whether it may stop. */
@Tag("simulation")
class HostHealthTest {
  private ScriptedHosts hosts;

  private void create(String variant) {
    hosts = new ScriptedHosts(variant, Alteration.NONE);
    hosts.create();
  }

  private List<String> needing(SimulatedHost host) {
    return hosts.overview(hosts.firstFounder()).needing(host.name()).stream()
        .map(group -> group.info().id().name()).toList();
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos,true", "vertical-paxos,false", "vertical-paxos,true",
      "cheap-paxos,false", "cheap-paxos,true"})
  void theNextHostMayStopAsSoonAsTheLastOneIsReady(String variant, boolean newDisk) {
    create(variant);
    hosts.stop(hosts.host(1));
    hosts.run(4);
    if (newDisk) {
      hosts.host(1).empty();
    }
    hosts.host(1).start();
    hosts.console().awaitReady(hosts.host(1), "it was started");
    hosts.stop(hosts.host(0));
    hosts.run(3);
    long before = hosts.clients().acknowledged();
    hosts.run(12);

    assertThat(hosts.clients().acknowledged()).isGreaterThan(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "vertical-paxos", "cheap-paxos"})
  void aHostMayStopOnlyWhileTheOtherCopiesSuffice(String variant) {
    create(variant);
    assertThat(needing(hosts.host(0))).isEmpty();

    hosts.stop(hosts.host(1));
    hosts.run(4);

    assertThat(needing(hosts.host(0))).containsExactly("g");
    assertThat(needing(hosts.host(1))).isEmpty();
    assertThat(needing(hosts.spare())).isEmpty();
    assertThat(hosts.overview(hosts.host(0)).problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "vertical-paxos", "cheap-paxos"})
  void aGroupThatIsBrokenEverywhereLeavesItsHostsReadyWithAWarning(String variant) {
    create(variant);
    hosts.replica(0).stop();
    hosts.replica(1).stop();
    hosts.run(15);

    for (int position = 0; position < 2; position++) {
      Overview overview = hosts.overview(hosts.host(position));
      assertThat(overview.groups().get(0).health()).isEqualTo(GroupStatus.Health.UNAVAILABLE);
      assertThat(overview.problems()).isEmpty();
      assertThat(overview.warnings()).anyMatch(text -> text.contains("such as g: "));
    }
  }

  @Test
  void aFullDiskShowsAlsoWhileAllReplicasSleep() {
    Set<Long> full = new TreeSet<>();
    hosts = new ScriptedHosts("multi-paxos", new HostAlteration() {
      @Override
      public HostContext.Environment environment(HostContext.Environment machine, long store) {
        return new ForwardingEnvironment(machine) {
          @Override
          public Optional<String> shortage() {
            return Optional.of("no space").filter(any -> full.contains(store));
          }
        };
      }
    });
    hosts.create();
    hosts.clients().finish();
    hosts.run(10);

    full.add(hosts.host(1).disk().store());
    hosts.run(1);

    assertThat(hosts.overview(hosts.host(1)).problems()).anyMatch(why -> why.contains("no space"));
    assertThat(needing(hosts.host(0))).containsExactly("g");
  }

  @Test
  void aLongStepOfTheLastVoterMakesNoHostReadyOrDispensable() {
    create("vertical-paxos");
    hosts.stop(hosts.host(1));
    hosts.run(4);
    hosts.replica(0).pause(8 * EventSimulator.SECOND, true);
    hosts.host(1).start();
    hosts.run(4);

    assertThat(hosts.overview(hosts.host(1)).problems()).anyMatch(why -> why.contains("is g: "));
    assertThat(needing(hosts.host(0))).containsExactly("g");
  }

  @Test
  void aCopyThatHasLeftItsGroupLeavesItsHostReady() {
    create("multi-paxos");
    hosts.stop(hosts.host(1)); // so the move cannot be completed
    hosts.move(hosts.host(2), hosts.spare());
    hosts.run(5);

    Overview overview = hosts.overview(hosts.host(2));
    assertThat(overview.groups().get(0).problems()).anyMatch(why -> why.contains("no longer"));
    assertThat(overview.problems()).isEmpty();
  }

  @Test
  void aCopyThatIsStillArrivingLeavesItsHostReady() {
    create("multi-paxos");
    hosts.stop(hosts.host(1));
    hosts.replica(2).pause(10 * EventSimulator.SECOND, true);
    hosts.move(hosts.host(1), hosts.spare());

    Overview overview = hosts.overview(hosts.spare());
    assertThat(overview.groups().get(0).problems())
        .anyMatch(text -> text.startsWith("the copy at " + hosts.spare().name()));
    assertThat(overview.problems()).isEmpty();
  }
}
