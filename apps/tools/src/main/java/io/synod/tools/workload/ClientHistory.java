package io.synod.tools.workload;

import io.synod.testkit.linearizability.Operation;
import java.util.ArrayList;
import java.util.List;

/** What all clients did and were told. Any thread. */
public final class ClientHistory {
  private final List<Operation> operations = new ArrayList<>();
  private final List<Operation> rejected = new ArrayList<>();
  private final List<String> wrongTotals = new ArrayList<>();

  synchronized void add(Operation operation) {
    operations.add(operation);
  }

  /** An operation that must never take effect. */
  synchronized void rejected(Operation operation) {
    rejected.add(operation);
  }

  /** A transaction that has seen a transfer half done. */
  synchronized void wrongTotal(String description) {
    wrongTotals.add(description);
  }

  /** How many operations are recorded. */
  public synchronized int size() {
    return operations.size();
  }

  public synchronized List<Operation> operations() {
    return List.copyOf(operations);
  }

  public synchronized List<Operation> rejected() {
    return List.copyOf(rejected);
  }

  public synchronized List<String> wrongTotals() {
    return List.copyOf(wrongTotals);
  }
}
