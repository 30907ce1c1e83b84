package io.synod.host;

import io.synod.api.model.Incarnation;
import io.synod.api.replication.StateMachine;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Shape;
import io.synod.host.replica.HostLink;
import java.util.Optional;

/**
 * All that is needed to start one replica.
 *
 * @param incarnation its own, and never that of the host: an old copy of the host that creates the
 *     replica again must not pass for the first one
 * @param fresh whether it has never been started
 * @param level that of the cluster now
 * @param master its state machine, if this is a replica of the master
 */
public record ReplicaPlan(GroupEntry group, Copy copy, Incarnation incarnation, boolean fresh,
    int level, Optional<StateMachine> master, Link link) {

  /** The way back to the host. Any thread. */
  public interface Link extends HostLink {
    /** Called once, when the replica no longer uses its store; with the failure, if any. */
    void ended(Optional<Throwable> failure);
  }

  /** Whether its store must first be written from a backup. */
  public boolean needsBackup() {
    return fresh && beginsWithBackup();
  }

  /** Whether it must never start with an empty store, which would be an empty group. */
  public boolean beginsWithBackup() {
    return group.restored() && group.founders().get(0).number() == copy.number();
  }

  /** The same for a store that has been written. */
  public ReplicaPlan used() {
    return new ReplicaPlan(group, copy, incarnation, false, level, master, link);
  }

  /** The shape with whose keys it starts. */
  public Shape shape() {
    return group.shapeOf(copy);
  }
}
