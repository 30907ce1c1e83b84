package io.synod.host.replica;

import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.model.InstanceId;
import io.synod.api.node.Health;

/**
 * All that a host keeps of an idle replica whose node it has stopped. It is only a hint: the node
 * starts again from its store as after a crash, and passes the same checks before it votes.
 *
 * @param version that of the group's entry, which the replica had nothing left to do for
 * @param decided the end of its log, which all peers had reported, too
 * @param code stands for the release and the code of the state machine that it ran
 */
public record Unloaded(long version, InstanceId decided, boolean led, int code) {
  private static final ReplicaReport LEADING =
      new ReplicaReport(ReplicaReport.State.LEADING, true, Health.GOOD);
  private static final ReplicaReport FOLLOWING =
      new ReplicaReport(ReplicaReport.State.FOLLOWING, true, Health.GOOD);

  public ReplicaReport report() {
    return led ? LEADING : FOLLOWING;
  }

  /** Whether it is only the report of a quiescent peer that has the same log. */
  public boolean ignores(Message message) {
    return message instanceof BroadcastMessage.NodeProgress report
        && report.decided().equals(decided);
  }
}
