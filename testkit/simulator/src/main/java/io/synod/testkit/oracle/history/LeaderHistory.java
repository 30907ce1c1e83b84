package io.synod.testkit.oracle.history;

import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Activated;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The members that are running, and the leader that each of them trusts. It reports no violations.
 */
public final class LeaderHistory implements Observer {
  private final Map<NodeId, Optional<NodeId>> leaders = new TreeMap<>();
  private Activated current;

  @Override
  public void started(NodeRun run) {
    leaders.put(run.node(), Optional.empty());
  }

  @Override
  public void stopped(NodeRun run) {
    leaders.remove(run.node());
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.LeaderChanged changed) {
      leaders.put(run.node(), changed.leader());
    }
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    if (record instanceof Activated activated) {
      active(activated);
    }
  }

  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (current == null && message instanceof StartBallot startBallot
        && startBallot.phase1c().era().equals(Era.ZERO)) {
      active(new Activated(Era.ZERO, startBallot.phase1c().configuration()));
    }
  }

  private void active(Activated era) {
    if (current == null || current.era().compareTo(era.era()) < 0) {
      current = era;
    }
  }

  /**
   * Whether the node is a member of the highest era that any node has recorded as active, and so
   * learns who leads.
   */
  public boolean isMember(NodeId node) {
    return current == null || current.configuration().learners().contains(node);
  }

  /** The running member that all running members trust, if there is one. */
  public Optional<NodeId> agreed() {
    Optional<NodeId> named = Optional.empty();
    for (Map.Entry<NodeId, Optional<NodeId>> each : leaders.entrySet()) {
      Optional<NodeId> leader = each.getValue();
      if (isMember(each.getKey())) {
        boolean fits = leader.filter(leaders::containsKey).filter(this::isMember).isPresent()
            && (named.isEmpty() || named.equals(leader));
        if (!fits) {
          return Optional.empty();
        }
        named = leader;
      }
    }
    return named;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(64);
    leaders.forEach((node, leader) -> text.append(text.isEmpty() ? "" : ", ").append(node)
        .append(" names ").append(leader.map(NodeId::name).orElse("nobody")));
    return text.toString();
  }
}
