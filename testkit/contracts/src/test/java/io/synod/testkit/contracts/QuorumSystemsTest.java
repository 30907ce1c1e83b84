package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Configuration;
import io.synod.api.plugin.Settings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Leadership depends on the quorums of the configuration, not on the number of members. */
class QuorumSystemsTest {
  private static SimulatedElections world(int size, String quorum) {
    Configuration members = SimulatedElections.initialConfiguration(size).quorum(quorum);
    SimulatedElections world = Omega.of(members, 7, Settings.DEFAULTS);
    world.startAll();
    world.run(1_000);
    assertThat(world.agreed()).as(quorum).isTrue();
    return world;
  }

  @ParameterizedTest
  @CsvSource({
      "2, 'weighted:n1=2,n2=1',              n1",
      "5, 'weighted:n1=1,n2=1,n3=1,n4=1,n5=5', n5",
      "5, 'explicit:read=n2+n4/n1+n2+n3',    n2+n4",
      "4, 'grid:rows=2',                     n1+n2+n3",
      "5, 'flexible:read=1',                 n1+n2+n3+n4+n5"})
  void aConnectedQuorumHasALeader(int size, String quorum, String connected) {
    SimulatedElections world = world(size, quorum);
    List<String> left = List.of(connected.split("\\+"));
    world.ids().stream().filter(id -> !left.contains(id)).forEach(world::crash);
    world.run(2_000);
    assertThat(left).containsAll(world.leaders());
    assertThat(world.leaders()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
      "3, 'weighted:n1=3,n2=1,n3=1',      n2+n3",
      "5, 'explicit:read=n2+n4/n1+n2+n3', n1+n3+n4+n5",
      "4, 'grid:rows=2',                  n1+n3"})
  void withoutAQuorumNoProcessLeads(int size, String quorum, String connected) {
    SimulatedElections world = world(size, quorum);
    List<String> left = List.of(connected.split("\\+"));
    world.ids().stream().filter(id -> !left.contains(id)).forEach(world::crash);
    world.run(5_000);
    assertThat(world.leaders()).containsExactly("-");
  }

  /** It can still write or answer reads, although no other leader could be elected. */
  @ParameterizedTest
  @CsvSource({"5, flexible:write=2, 2", "3, flexible:read=1, 1"})
  void aCurrentLeaderStaysWithEitherQuorum(int size, String quorum, int left) {
    SimulatedElections world = world(size, quorum);
    String leader = world.leaderAt("n1");
    world.forgetHistory();
    world.ids().stream().filter(id -> !id.equals(leader)).skip(left - 1).forEach(world::crash);
    world.run(20_000);
    assertThat(world.leaders()).containsExactly(leader);
    world.up().forEach(id -> assertThat(world.history(id)).as(id).isEmpty());
  }

  @Test
  void aLeaderWithoutAQuorumIsReplaced() {
    SimulatedElections world = world(5, "flexible:read=2");
    String leader = world.leaderAt("n1");
    String friend = leader.equals("n1") ? "n2" : "n1";
    world.ids().stream().filter(id -> !id.equals(friend)).forEach(id -> world.cutBoth(id, leader));
    world.run(10_000);
    assertThat(world.leaderAt(friend)).isNotIn(leader, "-");
  }
}
