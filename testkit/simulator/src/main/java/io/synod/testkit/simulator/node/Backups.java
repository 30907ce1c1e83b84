package io.synod.testkit.simulator.node;

import io.synod.api.effect.EventLog;
import io.synod.api.effect.Snapshots;
import io.synod.api.format.Feature;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.files.SnapshotCopy;
import io.synod.node.LayerPlugins.LayerInputs;
import io.synod.node.NoEffects;
import io.synod.node.SurvivorState;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.serving.space.DiskSpace;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.machine.MachineWithFiles;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SimulatedTimers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * What {@code synod backup}, {@code restore} and {@code members force} do at a simulated node. As
 * there, {@link SurvivorState} reads the data and makes the first store of the new cluster.
 */
public record Backups(ClusterSpec spec, SimulatedNode node, Optional<DiskParts> onDisk) {
  /** The state as of an instance. */
  public record Backup(InstanceId last, byte[] content) {}

  /** Begins a backup of the running node; false if it cannot take a snapshot now. In a turn. */
  public boolean make(Consumer<Backup> then) {
    return node.core().snapshot(new Snapshots.Writing() {
      @Override
      public void written(SnapshotInfo info) {
        try (InputStream content = node.snapshots().place().openWhole(damage -> {})) {
          then.accept(new Backup(info.last(), content.readAllBytes()));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }

      @Override
      public void failed(String why, Throwable cause) {
        throw new IllegalStateException("the backup has failed: " + why, cause);
      }
    });
  }

  /** Fills the empty disk of the node, which is down. */
  public void restore(Variant variant, Backup backup) throws IOException {
    SimulatedDisk unpacked = scratch();
    try (SnapshotCopy copy = open(unpacked, machine()).place().receive(node.id(), backup.last())) {
      copy.takeAll(new ByteArrayInputStream(backup.content()));
    }
    found(variant, unpacked, spec.initialConfiguration(), (state, machine) -> state.replay());
  }

  /** The same from the store of a survivor, whose file has these first members. */
  public void force(Variant variant, SimulatedDisk survivor, Configuration first)
      throws IOException {
    SimulatedDisk copy = scratch();
    copy.restore(survivor.copy());
    found(variant, copy, first, (state, machine) -> state.replay());
  }

  /** The same from a state machine that has applied these commands outside of any log. */
  public void importState(Variant variant, List<byte[]> commands) throws IOException {
    found(variant, scratch(), spec.initialConfiguration(), (state, machine) -> {
      StateMachine.Context former = new FormerLibrary(InstanceId.NONE, 0);
      commands.forEach(command -> machine.apply(former, ByteBuffer.wrap(command)));
      return state.replayNothing();
    });
  }

  private record FormerLibrary(InstanceId instance, long timeMillis)
      implements StateMachine.Context {
    @Override
    public void emit(byte[] event) {}
  }

  private void found(Variant variant, SimulatedDisk source, Configuration first,
      BiFunction<SurvivorState, StateMachine, SurvivorState.Found> replay) throws IOException {
    StateMachine machine = machine();
    SnapshotDriver snapshots = open(source, machine);
    SurvivorState state = new SurvivorState(VariantTraits.of(variant).layers().create(
        offline(source, first),
        new LayerInputs(true, (expected, update, then) -> {}, machine, snapshots)));
    source.replay(bytes -> state.recover(node.decodeRecord(bytes)));
    InstanceId last = replay.apply(state, machine).last();

    SimulatedDisk disk = node.disk();
    disk.open();
    Member self = spec.initialConfiguration().member(node.id()).orElseThrow();
    Configuration alone = state.alone(spec.initialConfiguration(),
        new Member(self.id(), disk.incarnation(), self.acceptor(), self.role()));
    SnapshotContent content = state.snapshot(alone);
    try (SnapshotStore.Sink sink =
        snapshots.place().begin(Feature.HIGHEST_LEVEL).finish()
            .create(open(disk, machine()).place(), last)) {
      content.writeTo(sink.stream());
      sink.commit();
    }
    disk.append(spec.codec().encodeRecord(state.checkpoint(alone)), true);
  }

  /** Nothing is sent or written, and no timer fires. */
  private NodeContext offline(SimulatedDisk source, Configuration first) {
    EventSimulator never = new EventSimulator(0);
    return new NodeContext(node.id(), source.incarnation(), first, new NoEffects(), node.clock(),
        new SimulatedTimers(never, node.clock(), () -> false, timer -> {}),
        spec.simulator().stream("founder"), EventLog.NONE,
        spec.settings().with(ReplicationSettings.SKIP, node.skipped()));
  }

  private StateMachine machine() {
    CheckedStateMachine machine =
        spec.machines().apply(new NodeRun(node.id(), Incarnation.FIRST_STORE, 0, true));
    return onDisk.isEmpty() ? machine : new MachineWithFiles(machine, () -> false);
  }

  private SnapshotDriver open(SimulatedDisk disk, StateMachine machine) throws IOException {
    SnapshotDriver.Site site = new SnapshotDriver.Site(disk, (delay, turn) -> {}, () -> {},
        spec.simulator().stream("founder"), DiskSpace.unlimited(node.id()), () -> Long.MAX_VALUE);
    return machine instanceof DiskStateMachine files
        ? SnapshotDriver.onDisk(site, UnaryOperator.identity(), files)
        : SnapshotDriver.inHeap(site);
  }

  private SimulatedDisk scratch() {
    SimulatedDisk disk =
        new SimulatedDisk(spec.simulator(), "scratch", true, new DiskFaults(new FaultCounts()));
    disk.open();
    return disk;
  }
}
