package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.apply.MachineSnapshots;
import java.util.Optional;

/**
 * Takes what the broadcast has for the state machine, values and snapshots, as fast as that can use
 * it. Loop thread only.
 */
final class MachineIntake implements TotalOrderBroadcast.Receiver {
  /** Without pacing, the loop waits while the backlog is so many times its limit. */
  private static final int UNPACED_BACKLOGS = 4;

  private final Replication replication;
  private final MachineSide machine;
  private final MachineSnapshots snapshots;
  private Optional<MachineSnapshots.Start> received = Optional.empty();
  private int restores;
  /** False while the journal is replayed, and with a broadcast that never asks for room. */
  private boolean isPaced;

  MachineIntake(Replication replication, MachineSnapshots snapshots) {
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
  public boolean isAtPeer(long bytes) {
    return replication.replica().isAtPeer(bytes);
  }

  /** Keeps the memory bounded where nothing else does. */
  void awaitRoom() {
    while (!isPaced && machine.calls().logBytes() > UNPACED_BACKLOGS * machine.backlogLimit()) {
      machine.calls().await();
    }
  }

  /** Begins to restore the snapshot from which the node starts. Returns its eras. */
  KnownConfigurations startFrom(InstanceId last) {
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
