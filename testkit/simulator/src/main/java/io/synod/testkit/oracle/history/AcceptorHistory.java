package io.synod.testkit.oracle.history;

import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import java.util.Map;
import java.util.TreeMap;

/**
 * The votes of every store, as its records show them. Several oracles share this ghost state of the
 * acceptors. It reports no violations.
 */
public final class AcceptorHistory implements Observer {
  private static final int RECENT = 64;

  private final Map<NodeId, CastVotes> votes = new TreeMap<>();
  private final BoundedHistory<DurableRecord.Voted> recent = new BoundedHistory<>(RECENT);
  private NodeId lastNode;
  private CastVotes last;

  @Override
  public void started(NodeRun run) {
    votes.put(run.node(), new CastVotes(run.node()));
    lastNode = null;
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    of(run).add(record);
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    of(run).add(record instanceof DurableRecord.Voted voted ? shared(voted) : record);
  }

  /** Each acceptor has decoded its own copy of the values; keeping one saves most of the memory. */
  private DurableRecord.Voted shared(DurableRecord.Voted voted) {
    DurableRecord.Voted known = recent.get(voted.first().number());
    if (voted.equals(known)) {
      return known;
    }
    recent.put(voted.first().number(), voted);
    return voted;
  }

  /** The votes of the current store of a node. */
  public CastVotes of(NodeRun run) {
    if (lastNode != run.node()) {
      last = votes.get(run.node());
      lastNode = run.node();
    }
    return last;
  }

  /** The ballot that a record promises at least; null if the record contains no ballot. */
  public static Ballot ballot(DurableRecord record) {
    if (record instanceof DurableRecord.Voted voted) {
      return voted.ballot();
    } else if (record instanceof DurableRecord.Promised promise) {
      return promise.ballot();
    } else if (record instanceof DurableRecord.StoredPhase1c stored) {
      return stored.phase1c().ballot();
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      return checkpoint.promised();
    }
    return null;
  }
}
