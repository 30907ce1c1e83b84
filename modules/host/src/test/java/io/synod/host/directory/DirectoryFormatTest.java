package io.synod.host.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Floors of fencing tokens and constants, also beside hosts that cannot read them. */
class DirectoryFormatTest {
  private static final long NOW = 1_800_000_000_000_000L;

  private final Cluster cluster = new Cluster("a", "b");
  private long tokens = 100;

  private void upgrade(int... hosts) {
    for (int host : hosts) {
      Order.Register start = cluster.start(host, host, "a", 1, ++tokens);
      cluster.directory.run(new Order.Register(start.host().ofThisRelease(), start.mark(),
          start.token(), start.known(), start.founders()));
    }
  }

  private long floorOfNextLife(long byClock) {
    cluster.directory.run(Order.decode(new Order.Create("g", Cluster.shape(1, false), List.of(),
        List.copyOf(cluster.live), ++tokens, false, byClock).encode()));
    GroupEntry group = cluster.group("g");
    cluster.directory.run(new Order.Delete(group.id()));
    return group.tokenFloor();
  }

  private void define(String value) {
    cluster.directory.run(
        Order.decode(new Order.Define(new TreeMap<>(Map.of("k", value))).encode()));
  }

  private byte[] snapshot() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    cluster.directory.snapshot().writeTo(bytes);
    return bytes.toByteArray();
  }

  @Test
  void eachLifeOfANameHasAHigherFloorAlsoIfTheClockGoesBack() {
    upgrade(1, 2);
    assertThat(floorOfNextLife(NOW)).isZero();
    assertThat(floorOfNextLife(NOW)).isEqualTo(NOW);
    assertThat(floorOfNextLife(NOW - 1)).isGreaterThan(NOW + 1_000_000_000);
  }

  @Test
  void inARestoredClusterTheFirstLifeOfANameHasAFloorToo() {
    upgrade(1, 2);
    cluster.directory.run(new Order.Define(new TreeMap<>(Map.of(Directory.SUCCESSOR, "true"))));
    assertThat(floorOfNextLife(NOW)).isEqualTo(NOW);
  }

  @Test
  void aSnapshotKeepsFloorsAndTheFirstValueOfAConstant() throws IOException {
    upgrade(1, 2);
    define("first");
    define("second");
    floorOfNextLife(NOW);
    floorOfNextLife(NOW);
    Directory restored = new Directory(version -> {});
    restored.restore(new ByteArrayInputStream(snapshot()));

    assertThat(restored.entries().constants()).isEqualTo(Map.of("k", "first"));
    assertThat(restored.entries().last("g").orElseThrow().tokenFloor()).isEqualTo(NOW);
  }

  @Test
  void aGroupBeginsWithFewerCopiesOnlyWhenAllHostsCanReadThatOrder() {
    byte[] order = new Order.Create("g", Cluster.shape(3, false), List.of(),
        List.copyOf(cluster.live), 1, false, 0, 1).encode();
    assertThat(order).startsWith(4);
    upgrade(1);
    assertThatThrownBy(() -> cluster.directory.run(Order.decode(order)))
        .hasMessageContaining("[h2] have not started");

    upgrade(2);
    cluster.directory.run(Order.decode(order));

    assertThat(cluster.group("g").layout().copies()).hasSize(2);
    assertThat(cluster.group("g").isGrowing()).isTrue();
  }

  @Test
  void theNewFormatAndAHostOfAnEarlierReleaseExcludeEachOther() throws IOException {
    upgrade(1);
    assertThatThrownBy(() -> define("v")).hasMessageContaining("[h2] have not started");
    assertThatThrownBy(() -> floorOfNextLife(NOW)).hasMessageContaining("[h2] have not started");
    floorOfNextLife(0);
    assertThat(snapshot()).startsWith(1);

    upgrade(2);
    define("v");
    assertThat(snapshot()).startsWith(2);
    assertThatThrownBy(() -> cluster.join(3, 3, "c")).hasMessageContaining("cannot read format 2");
  }
}
