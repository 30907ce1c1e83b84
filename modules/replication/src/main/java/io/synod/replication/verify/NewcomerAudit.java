package io.synod.replication.verify;

import io.synod.api.message.ReplicationMessage.ResultsMessage;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateComparison;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Compares the replicas that are to get a vote with this one: first their results, then their
 * states. A state that has no hash after several tries counts as it did in the last comparison, or
 * else as equal. Loop thread only.
 */
final class NewcomerAudit {
  /** A replica may be busy with other hashes, or short of heap for a moment. */
  private static final int TRIES = 3;

  private final NodeContext context;
  private final List<NodeId> newcomers;
  private final Map<NodeId, ResultAudit> results = new TreeMap<>();
  private final Set<NodeId> withOtherState;
  private final Set<NodeId> withEqualState = new TreeSet<>();
  private final Optional<StateVerifier> states;
  private Stage stage = Stage.RESULTS;
  private int tries;

  private enum Stage { RESULTS, STATES, DONE }

  /** The last two are empty where that check is turned off, or has nothing to compare. */
  NewcomerAudit(NodeContext context, List<NodeId> newcomers, Set<NodeId> differedBefore,
      Optional<Function<NodeId, ResultAudit>> ofResults, Optional<StateVerifier> states) {
    this.context = context;
    this.withOtherState = new TreeSet<>(states.isPresent() ? differedBefore : List.of());
    withOtherState.retainAll(newcomers);
    this.newcomers = newcomers;
    this.states = states;
    ofResults.ifPresent(audit -> newcomers.forEach(id -> results.put(id, audit.apply(id))));
  }

  /** Takes the next step. */
  boolean isDone() {
    if (stage == Stage.RESULTS) {
      results.values().removeIf(audit -> audit.isDone() && !audit.differs());
      if (results.values().stream().allMatch(ResultAudit::differs)) {
        compareStates();
      }
    }
    return stage == Stage.DONE;
  }

  private void compareStates() {
    Set<NodeId> replicas = new TreeSet<>(newcomers);
    replicas.removeAll(results.keySet());
    if (replicas.isEmpty() || states.isEmpty()) {
      stage = Stage.DONE;
      return;
    }
    stage = Stage.STATES;
    replicas.add(context.self());
    // If the log stands still, the change may be what repairs it.
    states.get().compare(replicas, this::compared, failure -> giveUp(failure.getMessage()));
  }

  private void compared(StateComparison result) {
    if (result.hashes().containsKey(context.self())) {
      List<NodeId> unlike = StateVerdict.unlike(context.self(), result);
      result.hashes().keySet().forEach(
          id -> (unlike.contains(id) ? withOtherState : withEqualState).add(id));
      withEqualState.removeAll(unlike);
      withOtherState.removeAll(withEqualState);
    }
    if (result.missing().isEmpty()) {
      stage = Stage.DONE;
    } else if (++tries < TRIES) {
      compareStates();
    } else {
      giveUp(result.describe());
    }
  }

  private void giveUp(String why) {
    context.log().warn(newcomers + " may get a vote without a comparison of states: " + why);
    stage = Stage.DONE;
  }

  /** Earlier hashes of these are outdated. */
  Set<NodeId> withEqualState() {
    return withEqualState;
  }

  void onMessage(NodeId from, ResultsMessage message) {
    Optional.ofNullable(results.get(from)).ifPresent(audit -> audit.onMessage(message));
  }

  /** Those that have shown a difference so far. */
  Set<NodeId> differing() {
    Set<NodeId> all = new TreeSet<>(withOtherState);
    results.keySet().stream().filter(id -> results.get(id).differs()).forEach(all::add);
    return all;
  }
}
