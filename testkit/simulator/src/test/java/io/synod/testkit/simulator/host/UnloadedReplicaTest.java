package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupStatus;
import io.synod.api.plugin.Settings;
import io.synod.host.HostContext;
import io.synod.host.HostSettings;
import io.synod.host.Request;
import io.synod.host.StateRoom;
import io.synod.testkit.decorator.ForwardingEnvironment;
import io.synod.testkit.simulator.fault.PartitionPattern;
import io.synod.testkit.simulator.network.LinkSet;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What hosts do about the replicas of which they have only a record. */
@Tag("simulation")
class UnloadedReplicaTest {
  private static final int UNLOADING_SECONDS = 20;

  private boolean isBusy;
  private boolean hasRoom = true;
  private long excess;
  private ScriptedHosts hosts;

  private final StateRoom room = new StateRoom() {
    @Override
    public boolean reserve(long number) {
      return hasRoom;
    }

    @Override
    public long bytesOf(long number) {
      return 2 * SMALL_BYTES;
    }

    @Override
    public long excess() {
      return excess;
    }
  };

  private void idleGroup(int maxQuiescent) {
    hosts = new ScriptedHosts(Settings.DEFAULTS.with(HostSettings.MAX_QUIESCENT, maxQuiescent),
        new HostAlteration() {
          @Override
          public HostContext.Environment environment(HostContext.Environment inner, long store) {
            return new ForwardingEnvironment(inner) {
              @Override
              public StateRoom room() {
                return room;
              }

              @Override
              public boolean isBusy() {
                return isBusy;
              }
            };
          }
        });
    hosts.create();
    hosts.clients().finish();
    hosts.run(UNLOADING_SECONDS);
    assertThat(hosts.group().unloaded()).hasSize(maxQuiescent == 0 ? 3 : 0);
  }

  private GroupStatus status() {
    return hosts.overview(hosts.host(0)).groups().get(0);
  }

  private long numberAt(int position) {
    return hosts.group().entry().orElseThrow().layout().copies().get(position).number();
  }

  /** An application asks for the replica; the result has what it gets. */
  private List<Object> load(int position) {
    List<Object> answer = new ArrayList<>();
    hosts.host(position).running().orElseThrow().ask(core -> core.replica("g", new Request<>() {
      @Override
      public void done(Optional<HostContext.Running> found) {
        answer.add(found.orElseThrow());
      }

      @Override
      public void failed(RuntimeException why) {
        answer.add(why.getMessage());
      }
    }));
    return answer;
  }

  @Test
  void theOnlyReplicaOfAGroupIsUnloadedAndServesAgain() {
    hosts = new ScriptedHosts(
        Settings.DEFAULTS.with(HostSettings.MAX_QUIESCENT, 0), HostAlteration.SOUND);
    hosts.createWithOneCopy();
    hosts.clients().finish();
    hosts.run(UNLOADING_SECONDS);
    assertThat(hosts.group().unloaded()).hasSize(1);

    hosts.restart(hosts.host(0));
    hosts.run(UNLOADING_SECONDS);
    assertThat(hosts.group().unloaded()).hasSize(1);
    assertThat(hosts.finish()).as("each client sends one more command").isEmpty();
  }

  @Test
  void aRecordFromBeforeTheStartCountsOnlyWhenItIsChecked() {
    idleGroup(0);
    isBusy = true;
    hosts.restart(hosts.host(1));
    hosts.run(5);
    assertThat(hosts.overview(hosts.host(1)).problems()).isEmpty();
    assertThat(status().health()).isEqualTo(GroupStatus.Health.DEGRADED);
    assertThat(status().tolerates()).hasValue(0);
    assertThat(status().unchecked()).containsExactly(hosts.host(1).name());
    assertThat(status().needs()).containsExactly(hosts.host(0).name(), hosts.host(2).name());
    assertThat(status().needsIfChecked()).isEmpty();

    isBusy = false;
    hosts.run(UNLOADING_SECONDS);
    assertThat(status().health()).isEqualTo(GroupStatus.Health.HEALTHY);
    assertThat(status().needs()).isEmpty();
    assertThat(hosts.group().unloaded()).hasSize(3);
  }

  @Test
  void theCheckFindsAReplicaThatCannotStart() {
    idleGroup(0);
    hosts.host(1).disk().damaged().add(numberAt(1));
    hosts.restart(hosts.host(1));
    hosts.run(3);
    assertThat(status().problems()).singleElement().asString().contains("a snapshot is missing");
    assertThat(status().needsIfChecked()).contains(hosts.host(0).name(), hosts.host(2).name());
  }

  @Test
  void theCheckWaitsForAQuorumOfHosts() {
    idleGroup(0);
    List.of(0, 1, 2).forEach(position -> hosts.stop(hosts.host(position)));
    hosts.host(0).start();
    hosts.run(UNLOADING_SECONDS);
    assertThat(hosts.group().unloaded()).hasSize(3);

    hosts.host(1).start();
    hosts.run(UNLOADING_SECONDS);
    assertThat(status().unchecked()).isEmpty();
  }

  @Test
  void aLoadDoesNotWaitForAHostThatIsDown() {
    idleGroup(0);
    hosts.stop(hosts.host(0));
    hosts.run(5);
    load(1);
    hosts.run(1);
    assertThat(List.of(hosts.replica(1), hosts.replica(2)))
        .anyMatch(replica -> replica.process().orElseThrow().leading());
  }

  @Test
  void aReplicaThatWasUnloadedWithoutAPeerCallsItWhenItsHostIsBack() {
    idleGroup(0);
    LinkSet links = PartitionPattern.ISOLATED
        .links(hosts.host(2).index(), hosts.world().hosts.size());
    hosts.world().links.cut(links);
    hosts.run(5);
    load(0);
    hosts.run(2);
    hosts.group().submitterAt(hosts.host(0).name()).orElseThrow().submitAny(outcome -> {});
    hosts.run(2 * UNLOADING_SECONDS);
    assertThat(Set.copyOf(hosts.group().unloaded().values())).as("ends of the logs").hasSize(2);
    assertThat(hosts.group().unloaded()).hasSize(3);

    hosts.world().links.join(links);
    hosts.run(2 * UNLOADING_SECONDS);
    assertThat(Set.copyOf(hosts.group().unloaded().values())).hasSize(1);
    assertThat(hosts.finish()).isEmpty();
  }

  @Test
  void aSlowStateMachineOnlyDelaysTheUnloading() {
    idleGroup(0);
    load(0);
    hosts.run(2);
    hosts.host(0).speed().onlyCommandsTake(2 * EventSimulator.SECOND);
    hosts.group().submitterAt(hosts.host(0).name()).orElseThrow().submitAny(outcome -> {});
    hosts.run(UNLOADING_SECONDS);
    assertThat(hosts.group().unloaded()).doesNotContainKey(numberAt(0));

    hosts.run(120);
    assertThat(hosts.group().unloaded()).hasSize(3);
  }

  @Test
  void aShortHeapUnloadsReplicasHoweverFewTheyAre() {
    idleGroup(1_000);
    excess = 1;
    hosts.run(5);
    assertThat(hosts.group().unloaded()).hasSize(3);
  }

  @Test
  void aLoadWaitsForRoom() {
    idleGroup(0);
    hasRoom = false;
    List<Object> answer = load(1);
    hosts.run(5);
    assertThat(answer).isEmpty();
    assertThat(status().unchecked()).containsExactly(hosts.host(1).name());

    hasRoom = true;
    hosts.run(1);
    assertThat(answer).containsExactly(hosts.replica(1));
  }

  @Test
  void aLoadThatGetsNoRoomFailsWithTheReason() {
    idleGroup(0);
    hasRoom = false;
    List<Object> answer = load(1);
    hosts.run(35);
    assertThat(answer).singleElement().asString().contains("the heap has no room", "-Xmx");
    assertThat(status().problems()).singleElement().asString().contains("the heap has no room");
  }
}
