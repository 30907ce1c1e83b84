package io.synod.typed.codec;

import io.synod.api.format.Feature;
import io.synod.api.replication.StateMachine;

/**
 * Whether a state has ever been in a snapshot that does not keep the exact classes. Such a snapshot
 * may have turned {@code Set.of} into a {@code LinkedHashSet} with the order of one JVM. All
 * replicas have the same history at a position of the log. Snapshots contain the ordinals.
 */
public enum FormatHistory {
  /** No command has come at the level of {@link Feature#EXACT_SNAPSHOTS} yet. */
  EARLIER,
  /** Commands took effect before. Only the orders of the state's own fields can be trusted. */
  UPGRADED,
  EXACT;

  /** At that point of the log, after so many commands. The simulator passes null for the log. */
  public FormatHistory at(StateMachine.Context log, long commands) {
    if (this != EARLIER || log == null || !Feature.EXACT_SNAPSHOTS.isIn(log.logFormat())) {
      return this;
    }
    return commands == 0 ? EXACT : UPGRADED;
  }
}
