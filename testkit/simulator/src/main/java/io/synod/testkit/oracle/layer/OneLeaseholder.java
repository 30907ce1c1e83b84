package io.synod.testkit.oracle.layer;

import io.synod.api.message.ElectionMessage.RequestLease;
import io.synod.api.message.Message;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Leadership by lease (Lampson): no two nodes hold the lease at the same time, while clocks stay
 * within their bound and both know the same era. A holder says in its requests that it holds the
 * lease. If another node says so between two requests of a holder that held the lease without
 * interruption, both held it at the same time.
 */
public final class OneLeaseholder extends Oracle {
  /**
   * The nodes that hold the lease without interruption, each with the others that have claimed it
   * in the meantime.
   */
  private final Map<NodeId, Set<NodeId>> holders = new TreeMap<>();
  private final Map<NodeId, Era> eras = new TreeMap<>();
  private boolean judges = true;

  /** Reports to {@code reporter}. */
  public OneLeaseholder(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    if (message instanceof RequestLease asked && asked.held()) {
      if (judges) {
        claims(from);
      } else {
        exempted(Exemption.LEADER_LEASE_UNCHECKED);
      }
    }
  }

  private void claims(NodeRun run) {
    Set<NodeId> meanwhile = holders.computeIfAbsent(run.node(), id -> new TreeSet<>());
    if (!meanwhile.isEmpty()) {
      violated(
          run + " has held the lease without interruption, and still holds it",
          meanwhile + " held it in the meantime");
      meanwhile.clear();
    }
    holders.forEach((holder, others) -> {
      if (!era(holder).equals(era(run.node()))) {
        // Majorities of different members need not intersect.
        exempted(Exemption.LEADER_LEASE_UNCHECKED);
      } else if (!holder.equals(run.node())) {
        others.add(run.node());
      }
    });
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.LeaderChanged changed) {
      holders.remove(run.node());
      if (judges && changed.leader().equals(Optional.of(run.node()))) {
        holders.put(run.node(), new TreeSet<>());
      }
    }
  }

  @Override
  public void stopped(NodeRun run) {
    eras.remove(run.node());
    holders.remove(run.node());
  }

  private Era era(NodeId node) {
    return eras.getOrDefault(node, Era.ZERO);
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.Activated made) {
      eras.put(run.node(), made.era());
    }
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    persisted(run, record);
  }

  @Override
  public void clocksBreakBound() {
    judges = false;
    holders.clear();
  }
}
