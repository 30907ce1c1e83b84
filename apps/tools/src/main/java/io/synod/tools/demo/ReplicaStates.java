package io.synod.tools.demo;

import io.synod.testkit.cluster.Wait;
import io.synod.testkit.linearizability.Operation;
import io.synod.tools.workload.FinalReads;
import io.synod.tools.workload.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the replicas have at the end.
 *
 * @param reads for each replica that answered, a read of every key
 * @param silent the names of the other replicas
 */
record ReplicaStates(List<List<Operation>> reads, List<String> silent) {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration LITTLE_TIMEOUT = Duration.ofSeconds(1);
  private static final long PAUSE_MILLIS = 50;

  /**
   * Commands with an unknown outcome may still reach one replica before another, so different
   * states are read again for some time.
   *
   * @param replicas gives a session with each replica by its name, or none if it does not run
   */
  static ReplicaStates read(Supplier<Map<String, Optional<Session>>> replicas,
      List<Operation> history, DemoPlan plan) throws InterruptedException {
    boolean open = history.stream().anyMatch(Operation::open);
    return Wait.until(open ? TIMEOUT : LITTLE_TIMEOUT, PAUSE_MILLIS, () -> {
      ReplicaStates states = new ReplicaStates(new ArrayList<>(), new ArrayList<>());
      replicas.get().forEach((name, replica) ->
          replica.flatMap(session -> FinalReads.of(history, session, plan::groupOf))
              .ifPresentOrElse(states.reads::add, () -> states.silent.add(name)));
      return states;
    }, ReplicaStates::agree);
  }

  boolean agree() {
    return silent.isEmpty() && distinct().size() == 1;
  }

  /** The reads of one replica for each state that was found. */
  Collection<List<Operation>> distinct() {
    Map<List<Object>, List<Operation>> byValues = new LinkedHashMap<>();
    reads.forEach(ofOne -> byValues.put(ofOne.stream().map(Operation::result).toList(), ofOne));
    return byValues.values();
  }
}
