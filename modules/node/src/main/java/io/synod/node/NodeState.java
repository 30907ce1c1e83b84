package io.synod.node;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.node.plugin.PluginHost;
import io.synod.node.settings.SettingsAgreement;
import io.synod.node.store.StoreChecks;
import io.synod.node.time.LogTime;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.replication.Replica;
import io.synod.replication.SnapshotPolicy;
import io.synod.replication.SnapshotTurns;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.apply.MachineSnapshots;
import io.synod.replication.apply.TokenFloor;
import io.synod.replication.log.LogDigests;

/**
 * What a node keeps across a restart: collects it from the layers for a snapshot and its
 * checkpoint, and gives it back to them after a start. {@link NodeCore} and the
 * {@link SnapshotPolicy} call it.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
final class NodeState implements SnapshotPolicy.SnapshotSource {
  /** The entry that skips a command is found in time if it follows within this many bytes. */
  private static final long LEAST_READ_AHEAD = 4L << 20;

  private final ConfigurationSource configurations;
  private final LocalAcceptor acceptor;
  private final TotalOrderBroadcast broadcast;
  private final Snapshots snapshots;
  private final NodeContext context;
  private final Replica replica;
  private final LogDigests digests;
  private final StoreChecks store;
  private final LogTime time;
  private final ActiveConfiguration tracker;
  private final PluginHost plugins;
  private final SettingsAgreement settings;
  private final MachineSide machine;
  private final MachineSnapshots views;
  private final MachineIntake intake;
  private final SnapshotTurns turns;
  private final SnapshotPolicy policy;
  private final AuxiliaryVotes auxiliaryVotes;
  private long epoch;

  NodeState(ProtocolStack layers, Replication replication, StoreChecks store,
      ActiveConfiguration tracker, PluginHost plugins, SettingsAgreement settings,
      JournaledLog journal) {
    this.configurations = layers.configurations();
    this.acceptor = layers.acceptor();
    this.broadcast = layers.broadcast();
    this.snapshots = layers.snapshots();
    this.context = layers.context();
    this.replica = replication.replica();
    this.digests = replication.digests();
    this.store = store;
    this.time = replication.time();
    this.tracker = tracker;
    this.plugins = plugins;
    this.settings = settings;
    this.machine = replica.machine();
    this.views = new MachineSnapshots(context, machine, snapshots);
    this.intake = new MachineIntake(
        replication, views, snapshots, layers.stable() ? journal : JournaledLog.NONE);
    this.turns = replica.snapshotTurns();
    this.policy = new SnapshotPolicy(context, layers.snapshots(), this);
    broadcast.deliverTo(intake);
    machine.listen((commands, nanos) -> {
      policy.spent(nanos);
      policy.applied(replication.takeEventBytes());
    });
    this.auxiliaryVotes = new AuxiliaryVotes(layers.context(), layers.configurations(),
        layers.acceptor(), layers.broadcast(), tracker, policy);
  }

  /** Decides when a snapshot is taken. */
  SnapshotPolicy snapshots() {
    return policy;
  }

  /** Called every second. */
  void check() {
    auxiliaryVotes.check();
  }

  void beforeApply(Value value) {
    intake.restoreOnce();
    intake.awaitRoom();
    policy.applied(value.size());
  }

  void afterDelivery() {
    views.delivered(digests);
  }

  /** Whether the state machine has yet to restore the snapshot of a peer. */
  boolean isRestoring() {
    return intake.isRestoring();
  }

  /** Replays one record of the journal, in order. */
  void recover(DurableRecord record) {
    if (record instanceof DurableRecord.EpochStarted started) {
      epoch = started.epoch();
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      epoch = checkpoint.epoch();
    }
    store.recover(record);
    settings.recover(record);
    time.recover(record);
    plugins.recover(record);
    configurations.recover(record);
    acceptor.recover(record);
    broadcast.recover(record);
    replica.skips().applyBeyond(Math.max(LEAST_READ_AHEAD, snapshots.logMemory() / 4));
  }

  /** All records are replayed. Returns the last instance of the snapshot to begin with. */
  InstanceId replayed() {
    intake.restoreOnce().ifPresent(tracker::restored);
    return saved();
  }

  private InstanceId saved() {
    return snapshots.newest().map(SnapshotInfo::last).orElse(InstanceId.NONE);
  }

  /** Counts this start, and returns its number. */
  long nextEpoch() {
    epoch++;
    context.effects().persist(new DurableRecord.EpochStarted(epoch));
    return epoch;
  }

  long epoch() {
    return epoch;
  }

  /**
   * Goes on after the snapshot up to {@code last}, which was copied from a peer.
   *
   * @param restored runs before the checkpoint of that snapshot is written
   */
  void install(InstanceId last, Runnable restored) {
    tracker.restored(intake.install(last));
    restored.run();
    if (last.equals(broadcast.decided())) {
      policy.installed();
    } else {
      policy.installedBehind();
    }
    afterDelivery();
    context.log().info("caught up with a snapshot up to instance " + last);
  }

  @Override
  public boolean hasGap() {
    return broadcast.firstIndex().minus(saved()) > 1
        && !snapshots.archive().has(saved().next());
  }

  @Override
  public boolean quiet() {
    return !replica.waitsForSkip() && !isRestoring();
  }

  @Override
  public InstanceId position() {
    return broadcast.decided();
  }

  @Override
  public InstanceId applied() {
    return machine.applied();
  }

  @Override
  public boolean isOwnTurn(long overdue) {
    return turns.mayBegin(overdue);
  }

  @Override
  public void takesSnapshot(boolean now) {
    turns.takesSnapshot(now);
  }

  @Override
  public DurableRecord.Checkpoint checkpoint() {
    broadcast.markDecided();
    time.checkpoint();
    return acceptor.checkpoint(new LocalAcceptor.CheckpointContext(
        epoch, store.isFirstStore(), store.seenStores(),
        configurations.eras(),
        broadcast.highestDecidedBallot(), position()));
  }

  @Override
  public void checkpointed() {
    store.checkpointed();
    plugins.checkpointed();
    settings.checkpointed();
  }

  @Override
  public void capture(boolean isWritten, MachineSnapshots.Capture then) {
    views.capture(
        new MachineSnapshots.Wanted(position(), configurations.asOfSnapshot(), isWritten, then),
        digests);
  }

  @Override
  public void release(SnapshotContent content) {
    views.release(content);
  }

  /** The snapshot of a node that does not run. */
  SnapshotContent content() {
    return views.takeNow(configurations.asOfSnapshot(), digests);
  }

  /** The same as the first snapshot of a new cluster, which has these eras. */
  SnapshotContent contentOfNewCluster(KnownConfigurations known) {
    machine.beginCluster(context.clock().wallMillis(), context.settings().get(TokenFloor.FIRST));
    return views.takeNow(known, digests);
  }

  @Override
  public void taken(InstanceId last) {
    broadcast.snapshotTaken(last);
  }

  @Override
  public void advanceLog() {
    replica.advanceLog();
  }

  @Override
  public long deletions() {
    return machine.state().deletions();
  }
}
