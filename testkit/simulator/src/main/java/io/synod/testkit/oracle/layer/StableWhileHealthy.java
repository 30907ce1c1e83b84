package io.synod.testkit.oracle.layer;

import io.synod.api.message.ElectionMessage.Alive;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.StoreCheckMessage.CommonHeartbeat;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.LeaderHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A leader stays as long as there are no faults. After all faults have ended, including delayed
 * copies (or in a run without any), once all running nodes trust the same leader, none of them
 * changes its mind. Exception: a node that has just become a member of an era may still have to
 * learn whom the other members trust. A leader may also yield to a member that it prefers. Unless
 * the election promises that a working leader stays, a restarted member may take over once.
 */
public final class StableWhileHealthy extends Oracle {
  private static final List<String> KEEP_THEIR_LEADER = List.of("omega", "quorum-connected");

  private final LeaderHistory leaders;
  private final boolean keepsLeader;
  private final Map<NodeId, Era> eras = new TreeMap<>();
  /** Members that were started in the calm, and whose heartbeats have not named them since. */
  private final Set<NodeId> returning = new TreeSet<>();
  private Era latest = Era.ZERO;
  private Optional<NodeId> agreed = Optional.empty();
  private Era adopted = Era.ZERO;
  private boolean calm;

  /**
   * Reports to {@code reporter}; must see an event after {@code leaders} do.
   *
   * @param election the name of the election's plugin
   */
  public StableWhileHealthy(ViolationReporter reporter, LeaderHistory leaders, String election) {
    super(reporter);
    this.leaders = leaders;
    this.keepsLeader = KEEP_THEIR_LEADER.contains(election);
  }

  @Override
  public void calm() {
    calm = true;
    agreed = leaders.agreed();
  }

  @Override
  public void started(NodeRun run) {
    agreed = Optional.empty();
    if (calm && !keepsLeader) {
      returning.add(run.node());
    }
  }

  @Override
  public void stopped(NodeRun run) {
    agreed = Optional.empty();
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.Activated activated) {
      eras.put(run.node(), activated.era());
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      eras.put(run.node(), checkpoint.eras().active());
    }
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.Activated activated) {
      eras.put(run.node(), activated.era());
      latest = Era.max(latest, activated.era());
      agreed = Optional.empty(); // Other members may agree on another leader.
    }
  }

  /** A node that gets a vote in the next era may lead as soon as its store is named. */
  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (message instanceof StartBallot startBallot
        && adopted.compareTo(startBallot.phase1c().era()) < 0) {
      adopted = startBallot.phase1c().era();
      agreed = Optional.empty();
    }
  }

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    super.sent(from, to, message);
    if (message instanceof Alive alive && alive.epochs().containsKey(from.node())) {
      onCandidate(from.node());
    }
    if (message instanceof CommonHeartbeat heartbeat && heartbeat.withdraws()
        && agreed.isPresent()) {
      exempted(Exemption.LEADER_IN_SWAP);
      agreed = Optional.empty();
    }
  }

  /** The others may have agreed while a restarted member was no candidate yet. */
  private void onCandidate(NodeId node) {
    if (returning.remove(node) && agreed.isPresent()) {
      exempted(Exemption.LEADER_AFTER_RESTART);
      agreed = Optional.empty();
    }
  }

  private boolean isLate(NodeId node) {
    return eras.getOrDefault(node, Era.ZERO).compareTo(latest) < 0;
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.YieldedToPreferred) {
      agreed = Optional.empty();
    } else if (event instanceof LayerEvent.LeaderChanged to) {
      to.leader().ifPresent(this::onCandidate);
    }
    if (!calm || !(event instanceof LayerEvent.LeaderChanged changed)
        || !leaders.isMember(run.node())) {
      return;
    }
    if (isLate(run.node())) {
      exempted(Exemption.LEADER_OF_LATE_MEMBER);
      agreed = Optional.empty();
    } else if (agreed.isEmpty()) {
      agreed = leaders.agreed();
    } else if (!agreed.equals(changed.leader())) {
      violated(
          "without any fault all nodes had agreed on " + agreed.get(),
          run + " then named " + changed.leader().map(NodeId::name).orElse("no node"));
    }
  }
}
