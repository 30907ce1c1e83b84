package io.synod.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupPlacement;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.api.transport.PeerAddress;
import io.synod.host.directory.Directory;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.ResolvedVariant;
import io.synod.host.directory.Shape;
import io.synod.reconfig.master.MasterState;
import io.synod.runtime.host.backup.BackupIndex;
import io.synod.runtime.host.backup.Restoration;
import io.synod.testkit.fuzz.Fuzz;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The orders that other hosts send to the master, and its snapshots. */
class DirectoryFuzzTest {
  private static final At LOG = new At(new InstanceId(1), 0, Feature.HIGHEST_LEVEL);
  private static final List<NodeId> HOSTS = List.of(NodeId.of("h1"));
  private static final GroupId GROUP = new GroupId("g", 8);
  private static final ResolvedVariant VARIANT = new ResolvedVariant("v", "all",
      Optional.of(ConsensusMode.FAST), new TreeMap<>(), new TreeMap<>(Map.of("k", "v")));
  private static final List<byte[]> ORDERS = Stream.of(
      new Order.Register(new HostEntry.Profile(HOSTS.get(0), 1, new PeerAddress("h", 1), "z", 9,
          new TreeMap<>(Map.of("k", "v"))).ofThisRelease(), 0, 1, 0, HOSTS),
      new Order.Create("g", new Shape("v", List.of(Role.ACCEPTOR), List.of(), true).with(VARIANT),
          List.of(), HOSTS, 2, true, 5),
      new Order.Settle(GROUP, List.of(9L)),
      new Order.Swap(GROUP, new byte[0], MasterState.initial(
          new Configuration(List.of(Member.initial("9-h1", "h:1")), "all")).encode()),
      new Order.Unpin(GROUP, 10), new Order.Place(GROUP, 10, HOSTS, 0, 0, true),
      new Order.Resolve(GROUP, VARIANT),
      new Order.Reshape(GROUP, 0,
          new Shape("w", List.of(Role.ACCEPTOR), List.of(), false).with(VARIANT).in(List.of("z")),
          HOSTS, true),
      new Order.Restarted(GROUP, 15, 9),
      new Order.Assign(HOSTS.get(0), 6, HostEntry.Duty.DRAINING), new Order.Mark(1, 2),
      new Order.Define(new TreeMap<>(Map.of("k", "v"))),
      new Order.Place(GROUP, 10, HOSTS, -1, 0, false, Optional.of(GroupPlacement.EVERY_HOST)),
      new Order.Follow(0), new Order.Delete(GROUP)).map(Order::encode).toList();

  private record At(InstanceId instance, long timeMillis, int logFormat)
      implements StateMachine.Context {}

  private static Directory after(int orders) {
    Directory directory = new Directory(version -> {});
    ORDERS.subList(0, orders).forEach(order -> directory.apply(LOG, ByteBuffer.wrap(order)));
    return directory;
  }

  @Test
  void anyOrderIsCarriedOutOrRejected() throws Exception {
    new Fuzz(1, ORDERS).check(5_000, bytes -> {
      Directory directory = after(2);
      directory.query(ByteBuffer.wrap(bytes));
      directory.apply(LOG, ByteBuffer.wrap(bytes));
    }, CommandRejectedException.class);
  }

  @Test
  void anySnapshotIsReadOrRefusedAsDamaged() throws Exception {
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    after(7).snapshot().writeTo(snapshot);
    new Fuzz(1, List.of(snapshot.toByteArray())).check(5_000,
        bytes -> after(0).restore(new ByteArrayInputStream(bytes)), IOException.class);
  }

  @Test
  void anyIndexOfABackupAndAnyRequestToRestoreIsReadOrRefused() throws Exception {
    Shape shape = new Shape("v", List.of(Role.ACCEPTOR), List.of(), true).with(VARIANT);
    BackupIndex index = new BackupIndex(
        new TreeMap<>(Map.of("k", "v")), List.of(new BackupIndex.Group("g", shape, 7)), List.of());
    new Fuzz(1, List.of(index.encode())).check(2_000,
        bytes -> assertThat(BackupIndex.decode(bytes)).isEqualTo(index), IOException.class);
    byte[] request = new Restoration("g", 7, Optional.of(shape), Optional.of("v"), 1)
        .before(InputStream.nullInputStream()).readAllBytes();
    new Fuzz(1, List.of(request)).check(2_000,
        bytes -> Restoration.take(new ByteArrayInputStream(bytes)), IllegalArgumentException.class);
  }
}
