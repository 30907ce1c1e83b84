package io.synod.host.directory;

import static io.synod.host.directory.Cluster.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlacerTest {
  private final Cluster cluster = new Cluster("", "", "");

  @Test
  void newGroupsAreEvenWithoutAnyMove() {
    cluster.create(90, 2);
    assertThat(cluster.copies()).containsOnly(60);
    assertThat(cluster.leaders()).containsOnly(30);
    assertThat(Placer.next(cluster.entries(), cluster.absences(), Cluster.HEALTH)).isEmpty();
  }

  @Test
  void aNewHostGetsItsShareWithTheFewestMoves() {
    cluster.create(100, 3);
    cluster.join(4, 4, "");
    assertThat(cluster.rest()).isEqualTo(75);
    assertThat(cluster.copies()).containsOnly(75);
    assertThat(cluster.leaders()).allMatch(leaders -> Math.abs(leaders - 25) <= 1);
  }

  @Test
  void groupsSpreadOverZonesBeforeHostsAreEven() {
    Cluster zones = new Cluster("a", "a", "a");
    zones.create(30, 2);
    zones.join(4, 4, "b");
    zones.rest();
    assertThat(zones.copies()).containsExactly(10, 10, 10, 30);
    assertThat(zones.group(GroupEntry.MASTER.name()).layout().hosts()).contains(host(4));
  }

  @Test
  void aDrainedHostLosesAllCopiesAlsoThatOfTheMaster() {
    cluster.join(4, 4, "");
    cluster.create(40, 3);
    cluster.assign(1, HostEntry.Duty.DRAINING);
    cluster.rest();
    assertThat(cluster.entries().groups())
        .noneMatch(group -> group.layout().hosts().contains(host(1)));
  }

  @Test
  void aHostThatIsDownKeepsItsCopiesUntilItIsLost() {
    cluster.create(30, 2);
    cluster.live.remove(host(3));
    cluster.away.add(host(3));
    assertThat(cluster.rest()).isZero();
    cluster.lost.add(host(3));
    cluster.rest();
    assertThat(cluster.copies()).containsExactly(30, 30, 0);
  }

  @Test
  void aSickHostGetsNoCopyAndKeepsItsOwnUntilItIsDrained() {
    cluster.create(12, 3);
    cluster.join(4, 4, "");
    cluster.sick.add(host(4));
    cluster.assign(1, HostEntry.Duty.DRAINING);
    assertThat(cluster.rest()).isZero();
    cluster.sick.clear();
    cluster.sick.add(host(1));
    cluster.rest();
    assertThat(cluster.copies()).containsExactly(0, 12, 12, 12);
  }

  @Test
  void aNewHostRelievesASickOne() {
    cluster.create(12, 3);
    cluster.sick.add(host(3));
    cluster.behind.add(host(3));
    cluster.join(4, 4, "");
    cluster.rest();
    assertThat(cluster.copies()).containsExactly(12, 12, 6, 6);
  }

  @Test
  void aHostThatIsBehindGetsOnlyCopiesThatHaveNoOtherPlace() {
    cluster.create(12, 3);
    cluster.join(4, 4, "");
    cluster.behind.add(host(4));
    assertThat(cluster.rest()).isZero();
    cluster.assign(1, HostEntry.Duty.DRAINING);
    assertThat(cluster.rest()).isEqualTo(13);
  }

  @Test
  void groupsWithAMasterLeaveAFullHost() {
    cluster.create(30, 2);
    cluster.sick.add(host(3));
    assertThat(cluster.rest()).isZero();
    cluster.full.add(host(3));
    cluster.rest();
    assertThat(cluster.copies()).containsExactly(30, 30, 0);
  }

  @Test
  void aNewGroupGetsTheHealthiestHostsThatSuffice() {
    cluster.sick.add(host(1));
    cluster.behind.add(host(2));
    assertThat(Stream.of(1, 2, 3).map(copies -> HostChoice.offered(
        cluster.entries(), cluster.absences(), List.of(), Cluster.shape(copies, false))))
        .containsExactly(
            List.of(host(3)), List.of(host(2), host(3)), List.of(host(1), host(2), host(3)));
  }

  @Test
  void aHostWithANewStoreGetsNewCopies() {
    cluster.create(10, 3);
    cluster.join(3, 33, "");
    assertThat(cluster.rest()).isEqualTo(11);
    assertThat(cluster.entries().groups()).flatMap(group -> group.layout().copies())
        .allMatch(cluster.entries()::exists);
  }

  @Test
  void aDrainedHostWithANewStoreGetsTheCopiesThatNoOtherHostCanTake() {
    cluster.create(10, 3);
    cluster.assign(3, HostEntry.Duty.DRAINING);
    cluster.join(3, 33, "");
    assertThat(cluster.rest()).isEqualTo(11);
  }

  @Test
  void aFullHostWithANewStoreGetsNewCopies() {
    cluster.create(300, 3);
    cluster.join(3, 33, "");
    assertThat(cluster.rest()).isEqualTo(301);
  }

  @Test
  void theOnlyCopyIsNotReplacedWhileItsHostIsDown() {
    cluster.create(3, 1);
    cluster.live.remove(host(3));
    cluster.lost.add(host(3));
    assertThat(cluster.rest()).isZero();
  }

  @Test
  void nothingMovesWhileMostHostsSeemDown() {
    Cluster five = new Cluster("", "", "", "", "");
    five.create(20, 2);
    List<NodeId> down = List.of(host(3), host(4), host(5));
    down.forEach(five.live::remove);
    five.lost.addAll(down);
    assertThat(five.rest()).isZero();
  }

  @Test
  void theMasterOfOneHostGrowsToThreeCopiesAtOnce() {
    Cluster one = new Cluster("");
    one.join(2, 2, "");
    assertThat(one.rest()).isZero();
    one.join(3, 3, "");
    assertThat(one.rest()).isEqualTo(2);
  }

  @Test
  void aForecastHasTheMovesOfADrainAndChangesNothing() {
    cluster.create(30, 2);
    long version = cluster.entries().version();
    Order drain = new Order.Assign(host(3),
        cluster.entries().host(host(3)).orElseThrow().version(), HostEntry.Duty.DRAINING);
    assertThat(Forecast.of(cluster.entries(), cluster.absences(), Cluster.HEALTH, drain))
        .hasSize(20)
        .allMatch(move -> move.from().equals(Optional.of(host(3))));
    assertThat(cluster.entries().version()).isEqualTo(version);
  }
}
