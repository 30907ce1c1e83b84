package io.synod.testkit.oracle.history;

import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.storage.DurableRecord;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The votes of one store as its records show them, without those that it may have forgotten. They
 * are stored in the runs in which they were cast: adding a run is cheap, and queries are rare.
 */
public final class CastVotes {
  private final NodeId node;
  private final List<Run> runs = new ArrayList<>();
  private int head;
  private long forgottenBelow;
  private Era active = Era.ZERO;
  private Era stored = Era.ZERO;

  CastVotes(NodeId node) {
    this.node = node;
  }

  void add(DurableRecord record) {
    if (record instanceof DurableRecord.Voted voted) {
      add(voted.ballot(), voted.first().number(), voted.values());
    } else if (record instanceof DurableRecord.StoredPhase1c storedPhase1c) {
      add(storedPhase1c.phase1c());
    } else if (record instanceof DurableRecord.Activated activated) {
      active = activated.era();
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      active = checkpoint.eras().active();
      stored = checkpoint.adopted();
      forget(checkpoint.firstVote().number());
      for (Vote vote : checkpoint.votes()) {
        add(vote.ballot(), vote.instance().number(), List.of(vote.value()));
      }
    }
  }

  /** In Cheap Paxos, an auxiliary forgets the votes of earlier eras once a later one is active. */
  private void add(Phase1c phase1c) {
    if (phase1c.configuration().isAuxiliary(node) && stored.compareTo(phase1c.era()) < 0
        && phase1c.era().compareTo(active) <= 0) {
      forget(phase1c.firstUndecided().number());
    }
    stored = phase1c.era();
    add(phase1c.ballot(), phase1c.firstUndecided().number(), phase1c.safeValues());
  }

  private void add(Ballot ballot, long first, List<Value> values) {
    if (!values.isEmpty()) {
      long end = first + values.size() - 1;
      runs.add(new Run(ballot, first, values, Math.max(end, lastInstance())));
    }
  }

  /** The last instance with a vote. */
  public long lastInstance() {
    return runs.isEmpty() ? 0 : runs.get(runs.size() - 1).reached;
  }

  /** Votes below this instance may be forgotten. */
  public long forgottenBelow() {
    return forgottenBelow;
  }

  /** The store may drop its votes below that instance. */
  public void forget(long below) {
    forgottenBelow = Math.max(forgottenBelow, below);
    while (head < runs.size() && runs.get(head).end() < below) {
      head++;
    }
    if (head > runs.size() / 2) {
      runs.subList(0, head).clear();
      head = 0;
    }
  }

  /**
   * The last vote at each instance ≥ {@code from} that was cast in a ballot below {@code limit}.
   */
  public Long2ObjectHashMap<Vote> before(Ballot limit, long from) {
    long least = Math.max(from, forgottenBelow);
    Long2ObjectHashMap<Vote> found = new Long2ObjectHashMap<>();
    for (int i = runs.size() - 1; i >= head && runs.get(i).reached >= least; i--) {
      if (runs.get(i).ballot.before(limit)) {
        runs.get(i).into(found, least);
      }
    }
    return found;
  }

  /**
   * Consecutive votes; {@code reached} is the highest instance of this run and all earlier ones.
   */
  private record Run(Ballot ballot, long first, List<Value> values, long reached) {
    long end() {
      return first + values.size() - 1;
    }

    void into(Long2ObjectHashMap<Vote> found, long least) {
      for (long i = Math.max(first, least); i <= end(); i++) {
        if (!found.containsKey(i)) {
          found.put(i, new Vote(InstanceId.of(i), ballot, values.get((int) (i - first))));
        }
      }
    }
  }
}
