package io.synod.node.peers;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.finding.Concerns;
import io.synod.node.finding.MemberText;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.liveness.PeerRecords;
import io.synod.reconfig.change.ActiveConfiguration;
import java.util.List;
import java.util.Optional;

/**
 * The processes that may lead, but do not keep up with the log. Passive acceptors keep only a
 * limited number of votes for them. A process that lacks deleted votes is <em>left behind</em>: it
 * cannot go on with the passive acceptors alone. Loop thread only.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
public final class AbsentProcesses {
  private final ConfigurationSource configurations;
  private final TotalOrderBroadcast broadcast;
  private final ActiveConfiguration eras;
  private final NodeId self;
  private final FailureDetector detector;

  AbsentProcesses(NodeId self, ConfigurationSource configurations, TotalOrderBroadcast broadcast,
      ActiveConfiguration eras, FailureDetector detector) {
    this.configurations = configurations;
    this.broadcast = broadcast;
    this.eras = eras;
    this.self = self;
    this.detector = detector;
  }

  public void reportTo(Concerns concerns) {
    concerns.problem(this::problem, "this node has found the log that it lacked");
    concerns.warning(this::warning, "each process can go on without the others again", 0);
  }

  /** Compares the reports of these peers with the prefix on this node's disk. */
  public void compare(List<NodeId> peers, InstanceId own) {
    PeerRecords records = detector.records();
    records.keepDebtsOf(peers);
    for (NodeId peer : peers) {
      InstanceId reported = eras.decided(peer);
      if (!isLeftBehind(peer)) {
        records.holds(peer, reported);
      }
      if (reported.before(own)) {
        records.owes(peer, own);
      }
    }
  }

  /** By its last report, which may be a little older than its disk. */
  public boolean isLeftBehind(NodeId id) {
    return (id.equals(self) ? eras.hasPassive() && active().mayLead(self) : detector.lags(id))
        && eras.decided(id).before(deleted());
  }

  /** Auxiliaries do not count, because nobody expects the log from them. */
  private InstanceId deleted() {
    return active().passive().stream().filter(member -> member.role() != Role.AUXILIARY)
        .flatMap(member -> broadcast.progressOf(member.id()).stream())
        .map(NodeProgress::retained).reduce(InstanceId.FIRST, InstanceId::max).plus(-1);
  }

  private Configuration active() {
    return configurations.activeConfiguration();
  }

  private Optional<String> warning() {
    List<NodeId> behind =
        configurations.learners().stream().sorted().filter(this::isLeftBehind).toList();
    if (behind.isEmpty() || isLeftBehind(self)) {
      return Optional.empty();
    }
    List<NodeId> holders =
        active().ids().stream().filter(id -> active().mayLead(id) && !behind.contains(id)).toList();
    String names = MemberText.names(behind);
    return Optional.of("the passive acceptors have deleted decided values that " + names
        + " may lack, so count only on the replicas at " + MemberText.names(holders) + ". "
        + (holders.size() <= 1 ? "The service tolerates no failure of that process, and loses data"
            + " with its disk" : "The service tolerates the failure of at most "
            + (holders.size() - 1) + " of these processes, and loses data with all their disks")
        + ". Let " + names + " run and catch up, or use 'synod members replace'");
  }

  private Optional<String> problem() {
    if (!isLeftBehind(self)) {
      return Optional.empty();
    }
    List<NodeId> peers = active().learners().stream().filter(id -> !id.equals(self)).toList();
    List<NodeId> silent = peers.stream().filter(id -> !detector.isAlive(id)).toList();
    if (silent.isEmpty() || peers.stream()
        .anyMatch(id -> !silent.contains(id) && eras.decided(self).before(eras.decided(id)))) {
      return Optional.empty();
    }
    return Optional.of("this node has the log up to instance " + eras.decided(self) + ", but the"
        + " passive acceptors have deleted their votes up to instance " + deleted() + ", so it must"
        + " copy the rest from another process. Start " + MemberText.names(silent) + ", or"
        + " repair the network between the nodes. If that data is lost, see 'Lost majority' in"
        + " docs/repair.md");
  }
}
