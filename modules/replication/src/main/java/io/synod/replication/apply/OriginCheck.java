package io.synod.replication.apply;

import io.synod.api.format.Feature;
import io.synod.api.replication.StateMachine;
import io.synod.replication.log.LogEntry;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;

/**
 * Stops a replica that applies the log to another initial state than the cluster does. The first
 * {@link OriginProposal} in the log counts. Machine's thread only.
 */
public final class OriginCheck {
  private final StateMachine machine;
  private Stage stage = Stage.UNCOMPARED;

  /** How far the comparison is. */
  public enum Stage {
    /** The state comes from this replica's own initial state. */
    UNCOMPARED,
    /** The state comes from a snapshot, but others may need an origin that the log lacks. */
    RESTORED,
    IN_LOG;

    /** A leader that raises the log to that level has proposed its origin before. */
    static Stage afterSnapshot(int logFormat) {
      return Feature.ORIGIN.isIn(logFormat) ? IN_LOG : RESTORED;
    }
  }

  OriginCheck(StateMachine machine) {
    this.machine = machine;
  }

  Stage stage() {
    return stage;
  }

  Optional<byte[]> own() {
    try {
      return Objects.requireNonNull(machine.describeOrigin(), "the result is null");
    } catch (Throwable e) { // user code may throw anything
      throw new IllegalStateException("this replica stops: " + UserCode.threw("describeOrigin()", e)
          + ". Correct the state machine, and start the node again", e);
    }
  }

  void restored(int logFormat) {
    stage = Stage.afterSnapshot(logFormat);
  }

  /** Ignores entries of other kinds. */
  void read(ByteBuffer entry) {
    if (entry.hasRemaining() && entry.get() == LogEntry.ORIGIN) {
      if (stage == Stage.UNCOMPARED) {
        byte[] ofCluster = new byte[entry.remaining()];
        entry.get(ofCluster);
        compare(ofCluster);
      }
      stage = Stage.IN_LOG;
    }
  }

  private void compare(byte[] ofCluster) {
    try {
      machine.acceptOrigin(ofCluster);
    } catch (Throwable e) { // as above
      throw new IllegalStateException("this replica stops, because it has another initial state"
          + " than its cluster: " + UserCode.threw("acceptOrigin()", e) + ". Its log is kept: start"
          + " the node with the initial state with which the cluster began, and make changes by"
          + " commands", e);
    }
  }
}
