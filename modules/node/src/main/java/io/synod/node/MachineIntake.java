package io.synod.node;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Value;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.apply.MachineSnapshots;
import java.util.Optional;

/**
 * Takes what the broadcast has for the state machine, values and snapshots, as fast as that can use
 * it. Loop thread only.
 */
final class MachineIntake implements JournaledLog.Owner {
  /** Without pacing, the loop waits while the backlog is so many times its limit. */
  private static final int UNPACED_BACKLOGS = 4;

  private final Replication replication;
  private final MachineSide machine;
  private final MachineSnapshots snapshots;
  private final Snapshots stored;
  private final JournaledLog journal;
  private Optional<MachineSnapshots.Start> received = Optional.empty();
  /** Those of the snapshot from which the node has started. */
  private Optional<KnownConfigurations> firstEras = Optional.empty();
  private boolean hasBegun;
  private int restores;
  /** False in the replay of a journal that cannot be read again, or if a plugin ignores room. */
  private boolean isPaced;

  MachineIntake(Replication replication, MachineSnapshots snapshots, Snapshots stored,
      JournaledLog journal) {
    this.stored = stored;
    this.journal = journal;
    this.replication = replication;
    this.machine = replication.replica().machine();
    this.snapshots = snapshots;
  }

  @Override
  public long room() {
    isPaced = true;
    return machine.room();
  }

  @Override
  public JournaledLog journal() {
    return journal;
  }

  @Override
  public void preview(InstanceId instance, Value value) {
    restoreOnce();
    replication.replica().skips().preview(instance, value);
  }

  @Override
  public boolean isAtPeer(long bytes) {
    return replication.replica().isAtPeer(bytes);
  }

  /** Keeps the memory bounded where nothing else does. */
  void awaitRoom() {
    while (!isPaced && !machine.calls().isHeld()
        && machine.calls().logBytes() > UNPACED_BACKLOGS * machine.backlogLimit()) {
      machine.calls().await();
    }
  }

  /** Begins to restore the newest snapshot, before the first value. Returns its eras, if any. */
  Optional<KnownConfigurations> restoreOnce() {
    if (!hasBegun) {
      hasBegun = true;
      firstEras = stored.newest().map(newest -> startFrom(newest.last()));
    }
    return firstEras;
  }

  private KnownConfigurations startFrom(InstanceId last) {
    MachineSnapshots.Start start = snapshots.startFrom(last, this::restored);
    replication.digests().replaceBy(start.digests());
    return start.head().eras();
  }

  @Override
  public void prepare(InstanceId last, Runnable then) {
    replication.feedCopy().upTo(last, then);
  }

  @Override
  public void restore(InstanceId last, Runnable then) {
    restores++;
    replication.consumers().beforeRestore();
    snapshots.restoreReceived(last, start -> {
      restores--;
      received = start;
      start.ifPresent(this::restored);
      start.ifPresent(any -> replication.checks().installed(last));
      then.run();
    });
  }

  private void restored(MachineSnapshots.Start start) {
    replication.consumers().restored(start.digests().last());
    replication.replica().restored();
  }

  boolean isRestoring() {
    return restores > 0;
  }

  /** The log goes on after the snapshot of a peer. Returns its eras. */
  KnownConfigurations install(InstanceId last) {
    if (received.filter(start -> start.head().applied().equals(last)).isEmpty()) {
      restore(last, () -> {}); // the broadcast has not asked for it
      while (isRestoring()) {
        machine.calls().await();
      }
    }
    MachineSnapshots.Start start = received.orElseThrow();
    received = Optional.empty();
    replication.digests().replaceBy(start.digests());
    return start.head().eras();
  }
}
