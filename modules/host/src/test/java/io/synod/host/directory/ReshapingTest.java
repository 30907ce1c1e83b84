package io.synod.host.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.host.GroupId;
import io.synod.host.GroupJudge;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Resolved variants in the directory, and their changes. */
class ReshapingTest {
  private final Cluster cluster = new Cluster("a", "b", "c", "d");

  private static Shape shape(int copies, String election) {
    return Cluster.shape(copies, false).with(new ResolvedVariant(election, "majority",
        Optional.empty(), new TreeMap<>(), new TreeMap<>(Map.of("synod.election", election))));
  }

  private void upgrade(UnaryOperator<HostEntry.Profile> profile, int... hosts) {
    for (int host : hosts) {
      Order.Register start = cluster.start(host, host, "a", 1, 100 + host);
      run(new Order.Register(profile.apply(start.host().ofThisRelease()), start.mark(),
          start.token(), start.known(), start.founders()));
    }
  }

  private void run(Order order) {
    cluster.directory.run(Order.decode(order.encode()));
  }

  private GroupEntry created() {
    upgrade(same -> same, 1, 2, 3, 4);
    return cluster.create("g", shape(3, "old"));
  }

  private GroupEntry reshape(GroupEntry known, Shape shape) {
    run(new Order.Reshape(
        known.id(), known.revisionNumber(), shape, List.copyOf(cluster.live), true));
    return cluster.group("g");
  }

  private GroupEntry settle(GroupEntry known) {
    run(new Order.Settle(known.id(), known.target()));
    return cluster.group("g");
  }

  @Test
  void aVariantIsStoredOnceAndOnlyWhenAllHostsCanReadIt() {
    GroupId id = cluster.create("g", Cluster.shape(3, false)).id();
    Order resolve = new Order.Resolve(id, shape(3, "first").resolved().orElseThrow());
    upgrade(same -> same, 1, 2, 3);
    assertThat(resolve.encode()).startsWith(3);
    assertThatThrownBy(() -> run(resolve)).hasMessageContaining("[h4] have not started");
    assertThatThrownBy(() -> cluster.create("new", shape(3, "x"))).hasMessageContaining("[h4]");

    upgrade(same -> same, 4);
    run(resolve);
    run(new Order.Resolve(id, shape(3, "second").resolved().orElseThrow()));
    assertThat(cluster.group("g").info().variant()).isEqualTo("first");
    assertThatThrownBy(() -> cluster.join(5, 5, "e")).hasMessageContaining("cannot read format 3");
  }

  @Test
  void anOrderThatAnEarlierReleaseReadsIsRefusedInItsWords() {
    assertThatThrownBy(() -> cluster.create("g", Cluster.shape(5, false))).hasMessage(
        "5 copies need as many hosts that are up and not drained, but there are [h1, h2, h3, h4]");
  }

  @Test
  void copiesGetTheNewKeysOneByOneAfterTheMembersHaveChanged() {
    GroupEntry group = reshape(created(), shape(3, "new"));
    assertThat(labels(group)).containsOnly("old");
    group = settle(group);
    assertThat(labels(group)).containsExactly("old", "new", "old");
    Order restarted = new Order.Restarted(
        group.id(), group.revisionNumber(), group.restarting().orElseThrow().number());
    run(restarted);
    run(restarted);
    assertThat(labels(cluster.group("g"))).containsExactly("old", "new", "new");
  }

  private static Stream<String> labels(GroupEntry group) {
    return group.layout().copies().stream().map(copy -> group.shapeOf(copy).label());
  }

  @Test
  void lateOrdersOfAnEarlierShapeAreRefused() {
    GroupEntry first = created();
    reshape(first, shape(3, "new"));
    assertThatThrownBy(() -> settle(first)).hasMessageContaining("another target");
    assertThatThrownBy(() -> reshape(first, shape(2, "old"))).hasMessageContaining("meanwhile");
  }

  @Test
  void aChangeThatUndoesAnUnsettledOneHasACopyThatNoEraHasNamed() {
    GroupEntry growing = reshape(created(), shape(4, "old"));
    assertThat(reshape(growing, shape(3, "old")).layout().copies())
        .filteredOn(copy -> !growing.layout().all().contains(copy)).hasSize(1);
  }

  @Test
  void aHostWithoutAPluginOfTheVariantGetsNoCopy() {
    upgrade(profile -> profile.having(List.of()), 1);
    upgrade(same -> same, 2, 3, 4);
    GroupEntry group = cluster.create("g", shape(3, "own"));
    assertThat(group.layout().hosts()).doesNotContain(Cluster.host(1));
    assertThatThrownBy(() -> reshape(group, shape(4, "own")))
        .hasMessageContaining("h1 has no plugin for synod.election = own");
  }

  @Test
  void aHostWithoutThePluginsDoesNotTakeAMinorityForAWorkingGroup() {
    GroupEntry group = created();
    Copy one = group.layout().preferred();
    GroupJudge judge = new GroupJudge(shape -> Optional.empty());
    assertThat(judge.mayWork(group, one::equals)).isFalse();
    assertThat(judge.mayWork(group, copy -> !copy.equals(one))).isTrue();
  }

  @Test
  void aSnapshotKeepsAChangeThatIsUnderWay() throws IOException {
    GroupEntry group = reshape(created(), shape(2, "new"));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    cluster.directory.snapshot().writeTo(bytes);
    Directory restored = new Directory(version -> {});
    restored.restore(new ByteArrayInputStream(bytes.toByteArray()));
    assertThat(restored.entries().group("g")).contains(group);
  }
}
