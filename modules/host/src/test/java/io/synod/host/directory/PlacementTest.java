package io.synod.host.directory;

import static io.synod.host.directory.Cluster.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.api.host.GroupPlacement;
import io.synod.api.model.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Groups that the application places, and hosts that keep their copies. */
class PlacementTest {
  private static final ResolvedVariant VARIANT =
      new ResolvedVariant("any", "majority", Optional.empty(), new TreeMap<>(), new TreeMap<>());

  private final Cluster cluster = new Cluster("a", "a", "a");

  @BeforeEach
  void finalizeUpgrade() {
    IntStream.rangeClosed(1, 3).forEach(host -> start(host, host));
    run(Entries.raising(Feature.GROUP_PLACEMENT.level()));
  }

  private void start(int host, long store) {
    Order.Register start = cluster.start(host, store, "a", 1, 100 + store);
    run(new Order.Register(
        start.host().ofThisRelease(), 1, start.token(), start.known(), start.founders()));
    cluster.live.add(host(host));
  }

  private void run(Order order) {
    cluster.directory.run(Order.decode(order.encode()));
  }

  private static Shape shape(int copies) {
    return Cluster.shape(copies, false).with(VARIANT);
  }

  private static List<NodeId> hosts(int... numbers) {
    return IntStream.of(numbers).mapToObj(Cluster::host).toList();
  }

  private GroupEntry create(String name, GroupPlacement placement, int... hosts) {
    run(new Order.Create(name, shape(hosts.length), hosts(hosts), List.copyOf(cluster.live),
        name.hashCode(), false, 0, 0, placement, false));
    return cluster.group(name);
  }

  private Layout layout() {
    return cluster.group("g").layout();
  }

  private void move(int renewed, int... hosts) {
    GroupEntry group = cluster.group("g");
    run(new Order.Place(group.id(), group.version(), hosts(hosts), renewed, 0, false));
  }

  private void reshape(int copies, int... unfit) {
    GroupEntry group = cluster.group("g");
    run(new Order.Reshape(group.id(), group.revisionNumber(), shape(copies),
        List.copyOf(cluster.live), true, hosts(unfit)));
  }

  @Test
  void aGroupAtEveryHostFollowsTheHostsAndMovesNoOtherCopy() {
    List.of("a", "b", "c", "g").forEach(name -> create(name, GroupPlacement.EVERY_HOST, 1, 2, 3));
    List<Copy> first = layout().copies();
    start(4, 4);
    start(5, 5);
    assertThat(cluster.rest()).isEqualTo(8);
    assertThat(cluster.copies()).containsOnly(4);
    cluster.assign(4, HostEntry.Duty.DRAINING);
    cluster.assign(5, HostEntry.Duty.DRAINING);
    assertThat(cluster.rest()).isZero();
    assertThat(layout().all()).isEqualTo(first);
  }

  @Test
  void aGroupAtEveryHostDoesNotShrinkToHostsThatAreDown() {
    create("g", GroupPlacement.EVERY_HOST, 1, 2, 3);
    cluster.live.remove(host(3));
    cluster.assign(1, HostEntry.Duty.DRAINING);
    cluster.rest();
    assertThat(layout().hosts()).isEqualTo(hosts(1, 2, 3));
  }

  @Test
  void aManualGroupStaysAtHostsThatAreDrainedOrLost() {
    GroupEntry group = create("g", GroupPlacement.MANUAL, 1, 2, 3);
    start(4, 4);
    cluster.assign(2, HostEntry.Duty.DRAINING);
    cluster.live.remove(host(3));
    cluster.lost.add(host(3));
    cluster.rest();
    assertThat(cluster.group("g")).isEqualTo(group);
  }

  @Test
  void aManualGroupGetsItsCopyAgainAtAnEmptiedHost() {
    create("g", GroupPlacement.MANUAL, 1, 2, 3);
    start(4, 4);
    start(3, 33);
    cluster.rest();
    assertThat(layout().hosts()).isEqualTo(hosts(1, 2, 3));
    assertThat(layout().copies()).allMatch(cluster.entries()::exists);
  }

  @Test
  void aReplicaThatIsLostBeforeItHasJoinedIsMadeAgain() {
    GroupEntry group = create("g", GroupPlacement.MANUAL, 1);
    run(Order.Place.at(group, hosts(1, 2), GroupPlacement.MANUAL, false));
    start(2, 22);
    cluster.rest();
    assertThat(layout().copies()).hasSize(2).allMatch(cluster.entries()::exists);
  }

  @Test
  void aGroupThatHasLostAMemberOfItsQuorumGetsNoNewReplica() {
    GroupEntry group = create("g", GroupPlacement.MANUAL, 1, 2);
    start(2, 22);
    cluster.rest();
    assertThat(cluster.group("g")).isEqualTo(group);
  }

  @Test
  void aRestoredGroupStaysAtTheHostsThatWereNamed() {
    run(new Order.Create("g", shape(2), hosts(1, 2), hosts(1, 2, 3), 1, true, 0, 0,
        GroupPlacement.AUTOMATIC, true));
    assertThat(layout().pinned()).isTrue();
  }

  @Test
  void aGroupThatGrowsTakesBackTheCopyThatIsLeaving() {
    List<Copy> first = create("g", GroupPlacement.AUTOMATIC, 1, 2, 3).layout().copies();
    start(4, 4);
    move(0, 4, 2, 3);
    reshape(4);
    assertThat(layout().all()).hasSize(4).containsAll(first);
  }

  @Test
  void aMoveThatIsUndoneKeepsAllCopiesAndNeedsAnEra() {
    List<Copy> first = create("g", GroupPlacement.AUTOMATIC, 1, 2, 3).layout().copies();
    start(4, 4);
    move(0, 4, 2, 3);
    move(0, 1, 2, 3);
    assertThat(layout().copies()).isEqualTo(first);
    assertThat(cluster.group("g").revision().orElseThrow().needsEra()).isTrue();
  }

  @Test
  void aCopyThatWasMadeAgainNeverReturns() {
    Copy damaged = create("g", GroupPlacement.AUTOMATIC, 1, 2, 3).layout().preferred();
    start(4, 4);
    move(0, 1, 2, 3);
    move(0, 4, 2, 3);
    move(0, 1, 2, 3);
    assertThat(layout().leaving()).contains(damaged);
  }

  @Test
  void aGroupThatShrinksGivesUpTheUnfitCopiesAndThenTheNewest() {
    start(4, 4);
    start(5, 5);
    List<Copy> first = create("g", GroupPlacement.AUTOMATIC, 1, 2, 3, 4).layout().copies();
    move(0, 5, 2, 3, 4);
    reshape(2, 2);
    assertThat(layout().copies()).isEqualTo(first.subList(2, 4));
  }

  @Test
  void aSnapshotKeepsThePlacementAndTheCopiesThatMayReturn() throws IOException {
    create("g", GroupPlacement.MANUAL, 1, 2);
    move(0, 3, 2);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    cluster.directory.snapshot().writeTo(bytes);
    Directory restored = new Directory(version -> {});
    restored.restore(new ByteArrayInputStream(bytes.toByteArray()));
    assertThat(restored.entries().group("g")).contains(cluster.group("g"));
  }
}
