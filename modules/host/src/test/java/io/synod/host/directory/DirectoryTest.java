package io.synod.host.directory;

import static io.synod.host.directory.Cluster.host;
import static io.synod.host.directory.Cluster.shape;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.reconfig.master.MasterState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class DirectoryTest {
  private static final byte[] NONE = new byte[0];

  private final Cluster cluster = new Cluster("", "", "");
  private final Directory directory = cluster.directory;

  private record InLog(InstanceId instance, long timeMillis, int logFormat)
      implements StateMachine.Context {}

  private void apply(Order order, int level) {
    directory.apply(new InLog(InstanceId.of(1), 1, level), ByteBuffer.wrap(order.encode()));
  }

  @Test
  void aHostBelowTheLevelIsRefusedOnlyWhereAllReplicasDoSo() {
    int level = Feature.ENFORCED_LEVEL.level();
    Order.Register old = cluster.start(4, 4, "", 0, 99);
    assertThatThrownBy(() -> apply(old, level)).hasMessageContaining("has level " + level);
    apply(old, level - 1);
    assertThat(cluster.entries().host(Cluster.host(4))).isPresent();
  }

  private void assertRefused(Order order, String reason) {
    Changes before = cluster.entries().all();
    assertThatThrownBy(() -> apply(order, Feature.HOSTS.level()))
        .isInstanceOf(CommandRejectedException.class).hasMessageContaining(reason);
    assertThat(cluster.entries().all()).isEqualTo(before);
  }

  private static byte[] eraOf(GroupEntry group) {
    return MasterState.initial(new Configuration(group.seats().stream().map(seat -> new Member(
        seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role())).toList(), "all"))
        .encode();
  }

  private GroupEntry moveToThird(GroupEntry group) {
    directory.run(
        new Order.Place(group.id(), group.version(), List.of(host(1), host(3)), -1, 0, false));
    return cluster.group(group.id().name());
  }

  @Test
  void aLateRepetitionDoesNotBringBackADeletedGroup() {
    Order create = cluster.creation("g", shape(3, false));
    directory.run(create);
    directory.run(new Order.Delete(cluster.group("g").id()));
    directory.run(create);
    assertThat(cluster.entries().group("g")).isEmpty();
  }

  @Test
  void aLateStartOfAnEarlierStoreDoesNotReplaceTheNewOne() {
    cluster.join(9, 90, "");
    Order late = cluster.start(9, 90, "", 1, 77);
    cluster.join(9, 91, "");
    assertThat(Wire.number(directory.run(late))).isEqualTo(Order.Register.CATCH_UP);
    assertThat(cluster.entries().host(Cluster.host(9)).orElseThrow().profile().store())
        .isEqualTo(91);
  }

  @Test
  void aLateUnpinningSparesTheNextPin() {
    GroupEntry group = cluster.create("g", shape(3, false));
    Runnable pin = () -> directory.run(new Order.Place(
        group.id(), cluster.group("g").version(), group.layout().hosts(), -1, 1, true));
    pin.run();
    Order unpin = new Order.Unpin(group.id(), cluster.group("g").version());
    assertRefused(unpin, "upgrade them");
    for (int host = 1; host <= 3; host++) {
      Order.Register start = cluster.start(host, host, "", 1, 100 + host);
      directory.run(new Order.Register(start.host().ofThisRelease(), start.mark(), start.token(),
          start.known(), start.founders()));
    }
    directory.run(Order.decode(unpin.encode()));
    assertThat(cluster.group("g").layout().pinned()).isFalse();
    pin.run();
    assertRefused(unpin, "changed meanwhile");
  }

  @Test
  void aLateDeletionSparesTheNextGroupOfThatName() {
    GroupEntry first = cluster.create("g", shape(3, false));
    directory.run(new Order.Delete(first.id()));
    GroupEntry second = cluster.create("g", shape(3, false));
    directory.run(new Order.Delete(first.id()));
    assertThat(cluster.group("g")).isEqualTo(second);
    assertThat(second.layout().numbers()).doesNotContainAnyElementsOf(first.layout().numbers());
  }

  @Test
  void aSecondCreationGivesTheSameGroupOrIsRefused() {
    GroupEntry group = cluster.create("g", shape(3, false));
    assertThat(cluster.create("g", shape(3, false))).isEqualTo(group);
    assertRefused(cluster.creation("g", shape(2, false)), "exists already");
  }

  @Test
  void aGroupNeedsAHostForEachCopy() {
    assertRefused(cluster.creation("g", shape(5, false)), "5 copies need as many hosts");
  }

  @Test
  void hostsTakeNoMoreCopiesThanTheirLimit() {
    cluster.create(300, 3);
    assertRefused(cluster.creation("more", shape(1, false)), "synod.host.max-copies");
  }

  @Test
  void theRegisterOfADeletedGroupRefusesAlsoReads() {
    GroupEntry group = cluster.create("g", shape(2, true));
    directory.run(new Order.Delete(group.id()));
    assertRefused(new Order.Swap(group.id(), NONE, eraOf(group)), "deleted");
    assertThat(Verdict.decode(directory.query(
        ByteBuffer.wrap(new Order.Swap(group.id(), NONE, NONE).encode()))).refused()).isTrue();
  }

  @Test
  void aCopyIsNotRetiredWhileAnEraNamesItAndNoLaterEraMay() {
    GroupEntry group = cluster.create("g", shape(2, true));
    directory.run(new Order.Swap(group.id(), NONE, eraOf(group)));
    GroupEntry moved = moveToThird(group);
    Order settle = new Order.Settle(group.id(), moved.layout().numbers());
    assertRefused(settle, "complete");
    directory.run(new Order.Swap(group.id(), eraOf(group), eraOf(moved)));
    directory.run(settle);
    assertThat(cluster.group("g").layout().leaving()).isEmpty();
    assertRefused(new Order.Swap(group.id(), eraOf(moved), eraOf(group)), "retired");
  }

  @Test
  void anEarlierTargetRetiresNoCopy() {
    GroupEntry group = cluster.create("g", shape(2, false));
    moveToThird(group);
    assertRefused(new Order.Settle(group.id(), group.layout().numbers()), "another target");
  }

  @Test
  void anOldCopyOfAStoreIsRefusedButARepeatedStartIsNot() {
    directory.run(cluster.start(1, 1, "", 1, 77));
    directory.run(cluster.start(1, 1, "", 1, 77));
    assertRefused(cluster.start(1, 1, "", 1, 78), "old copy");
    directory.run(new Order.Mark(1, 5));
    assertRefused(cluster.start(1, 1, "", 4, 79), "old copy");
  }

  @Test
  void aHostWithCopiesCannotBeRemoved() {
    assertRefused(new Order.Assign(host(1), cluster.entries().host(host(1)).orElseThrow().version(),
        HostEntry.Duty.REMOVED), "drain it first");
  }

  @Test
  void pagesOfChangesMakeAnEqualCopyWhileTheDirectoryChanges() {
    cluster.create(20, 2);
    Entries copy = new Entries();
    for (int i = 0; copy.version() < cluster.entries().version(); i++) {
      copy.merge(cluster.entries().after(copy.version(), 3));
      if (i < 5) {
        directory.run(new Order.Delete(cluster.group("g" + 4 * i).id()));
      }
    }
    assertThat(copy.all()).isEqualTo(cluster.entries().all());
  }

  @Test
  void aSnapshotHasEntriesMarksAndRegisters() throws IOException {
    GroupEntry group = cluster.create("g", shape(2, true));
    directory.run(new Order.Swap(group.id(), NONE, eraOf(group)));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    directory.snapshot().writeTo(bytes);
    Directory restored = new Directory(version -> {});
    restored.restore(new ByteArrayInputStream(bytes.toByteArray()));
    assertThat(restored.entries().all()).isEqualTo(cluster.entries().all());
    assertThat(restored.run(new Order.Swap(group.id(), NONE, NONE))).isEqualTo(eraOf(group));
    assertThatThrownBy(() -> restored.run(cluster.start(1, 1, "", 0, 99)))
        .hasMessageContaining("old copy");
  }
}
