package io.synod.replication.apply;

import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Limits;
import io.synod.replication.log.NumberedGoal;

/**
 * What the {@link Applier} has after an instance, besides the sessions and the state machine. The
 * loop reads only this.
 *
 * @param lastCommand the last instance in which the state machine got a command, or was restored
 * @param commands how many the state machine has applied since the start
 * @param notes the same for notes
 * @param deletions how many commands and notes may have made the state smaller; not replicated
 * @param limitsSet how often the log has set the limits; 0 if they are the defaults
 * @param format the level of the log; entries of a later kind have no effect
 */
public record AppliedState(
    InstanceId instance, InstanceId lastCommand, long commands, long notes, long deletions,
    long timeMillis, Limits limits, long limitsSet, int format, TokenFloor tokens,
    ClusterId cluster, NumberedGoal goal, OriginCheck.Stage origin) {
  /** For a node that starts: what its snapshot says holds already, although nothing is applied. */
  static AppliedState whileRestoring(SnapshotHead head) {
    return new AppliedState(InstanceId.NONE, InstanceId.NONE, 0, 0, 0, head.timeMillis(),
        head.limits(), head.limitsSet(), head.logFormat(), head.tokens(), head.cluster(),
        head.goal(), OriginCheck.Stage.afterSnapshot(head.logFormat()));
  }
}
