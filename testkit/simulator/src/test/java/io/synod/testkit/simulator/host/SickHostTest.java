package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.synod.api.node.Health;
import io.synod.host.HostContext;
import io.synod.testkit.decorator.ForwardingEnvironment;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host that is up but unfit does no more harm than one that is down. */
@Tag("simulation")
class SickHostTest {
  private ScriptedHosts hosts;

  private void create(String variant) {
    hosts = new ScriptedHosts(variant, Alteration.NONE);
    hosts.create();
    hosts.clients().finish();
    hosts.run(5);
  }

  private void check(Consumer<SickHost> steps) {
    Throwable ended = catchThrowable(() -> steps.accept(new SickHost(hosts.world())));
    assertThat(hosts.world().simulator.violations()).isEmpty();
    assertThat(ended).isNull();
    hosts.world().hosts.forEach(SimulatedHost::heal);
    assertThat(hosts.finish()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos,FULL_DISK", "multi-paxos,FULL_HEAP", "multi-paxos,HANGING_DISK",
      "multi-paxos,BEHIND", "vertical-paxos,FULL_DISK", "cheap-paxos,FULL_DISK",
      "vertical-paxos,SLOW_DISK", "cheap-paxos,SLOW_DISK"})
  void clientsAndLeadersAvoidIt(String variant, Sickness sickness) {
    create(variant);
    check(oracle -> oracle.sicken(hosts.group(), sickness));
  }

  @Test
  void aFullMemberThatEachWriteNeedsIsSuspendedUntilItHasSpace() {
    create("vertical-paxos");
    SimulatedHost full = hosts.host(1);
    full.disk().main().fillToReserve();
    hosts.clients().submitThrough(0);
    hosts.run(5);
    assertThat(hosts.group().eras().active().acceptors()).hasSize(1);
    full.heal();
    hosts.run(15);
    assertThat(hosts.group().eras().active().acceptors()).hasSize(2);
  }

  @Test
  void noEndOfACutLinkCallsAWorkingGroupUnavailable() {
    create("multi-paxos");
    check(oracle -> oracle.cutOneLink(hosts.group()));
  }

  @Test
  void theHostBetweenTheEndsOfACutLinkMayNotStop() {
    create("multi-paxos");
    hosts.world().links.cutBoth(hosts.host(1).index(), hosts.host(2).index());
    hosts.run(3);
    assertThat(hosts.overview(hosts.host(0)).groups().get(0).needs())
        .containsExactly(hosts.host(0).name());
  }

  @Test
  void aGroupThatSleepsWithAProblemKeepsItsDeadline() {
    create("multi-paxos");
    check(oracle -> oracle.sleepWithDeadline(hosts.group()));
  }

  @Test
  void aGroupWithoutAQuorumSleepsAlthoughItsDeadlineHasPassed() {
    create("multi-paxos");
    hosts.group().farDeadline().arm();
    hosts.clients().submitThrough(0);
    hosts.run(1);
    hosts.stop(hosts.host(1));
    hosts.stop(hosts.host(2));
    hosts.run(70);
    assertThat(hosts.overview(hosts.host(0)).groups().get(0).resting()).isTrue();
  }

  @Test
  void theLeadershipOfASleepingGroupLeavesAndReturns() {
    create("multi-paxos");
    hosts.host(0).fillHeap();
    hosts.run(25);
    assertThat(hosts.host(0).leads("g")).isFalse();
    hosts.host(0).heal();
    hosts.run(5);
    assertThat(hosts.host(0).leads("g")).as("on probation").isFalse();
    hosts.run(10);
    assertThat(hosts.host(0).leads("g")).isTrue();
  }

  @Test
  void theLeadershipOfASleepingGroupReturnsAfterEachRestart() {
    create("multi-paxos");
    for (int restart = 1; restart <= 4; restart++) {
      hosts.stop(hosts.host(0));
      hosts.run(3);
      hosts.host(0).start();
      hosts.run(15);
      assertThat(hosts.host(0).leads("g")).as("after restart %d", restart).isTrue();
    }
  }

  @Test
  void aSlowDiskLosesItsClientsAndLeadersButIsReady() {
    create("multi-paxos");
    for (int i = 0; i < 5; i++) {
      hosts.host(0).hang(2_900 * EventSimulator.MILLI);
      hosts.clients().submitThrough(0);
      hosts.run(3);
    }
    assertThat(hosts.host(0).leads("g")).isFalse();
    assertThat(seenBySpare(0).isReady()).isTrue();
    assertThat(seenBySpare(0).warning()).get().asString().contains("fsync");
  }

  @Test
  void othersShowTheProblemThatAHostShowsItself() {
    create("multi-paxos");
    hosts.replica(1).stop();
    hosts.run(2);
    assertThat(seenBySpare(1).problem()).isPresent()
        .isEqualTo(hosts.overview(hosts.host(1)).health().problem());
  }

  @Test
  void aMoveToASickHostIsRefusedWithItsReason() {
    create("multi-paxos");
    hosts.spare().fillHeap();
    hosts.run(1);
    hosts.move(hosts.host(1), hosts.spare());
    assertThat(hosts.log).anyMatch(line -> line.contains("cannot take") && line.contains("heap"));
  }

  @Test
  void aHostWhoseFilesStayLostGetsNoReplica() {
    Set<Long> damaged = new TreeSet<>();
    hosts = new ScriptedHosts("multi-paxos", new HostAlteration() {
      @Override
      public HostContext.Environment environment(HostContext.Environment machine, long store) {
        return new ForwardingEnvironment(machine) {
          @Override
          public boolean isDamaged() {
            return damaged.contains(store);
          }
        };
      }
    });
    damaged.add(hosts.spare().disk().store());
    hosts.create();

    hosts.move(hosts.host(1), hosts.spare());

    assertThat(hosts.log).anyMatch(line -> line.contains("cannot take"));
    assertThat(hosts.offeredBy(hosts.spare())).isEmpty();
  }

  private Health seenBySpare(int position) {
    return hosts.overview(hosts.spare()).hosts().get(hosts.host(position).index()).health();
  }
}
