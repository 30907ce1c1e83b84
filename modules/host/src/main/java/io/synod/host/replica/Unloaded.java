package io.synod.host.replica;

import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import java.util.List;

/**
 * All that a host keeps of an idle replica whose node it has stopped. It is only a hint: the node
 * starts again from its store as after a crash, and passes the same checks before it votes.
 *
 * @param version that of the group's entry, which the replica had nothing left to do for
 * @param decided the end of its log, which all peers had reported, too, except the missed ones
 * @param missed the hosts of the group that were down. Not stored, since a start checks all records
 */
public record Unloaded(long version, InstanceId decided, boolean led, List<NodeId> missed) {
  private static final ReplicaReport LEADING =
      new ReplicaReport(ReplicaReport.State.LEADING, true, Health.GOOD);
  private static final ReplicaReport FOLLOWING =
      new ReplicaReport(ReplicaReport.State.FOLLOWING, true, Health.GOOD);

  /**
   * Which replicas may be unloaded, besides the usual ones.
   *
   * @param slow also one that has not been idle for long, given the time to restore its state
   * @param missingHosts also one whose group has a host that is down
   */
  public record Terms(boolean slow, boolean missingHosts) {
    public Terms evenIfSlow() {
      return new Terms(true, missingHosts);
    }
  }

  public ReplicaReport report() {
    return led ? LEADING : FOLLOWING;
  }

  /** Whether it is only the report of a quiescent peer that has the same log. */
  public boolean ignores(Message message) {
    return message instanceof BroadcastMessage.NodeProgress report
        && report.decided().equals(decided);
  }
}
