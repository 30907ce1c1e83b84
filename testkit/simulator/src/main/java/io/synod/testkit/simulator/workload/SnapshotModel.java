package io.synod.testkit.simulator.workload;

import io.synod.testkit.linearizability.Model;
import io.synod.testkit.linearizability.Operation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * All registers as one object. The argument of a write and the result of a read are maps from names
 * to values, in which the empty text stands for a register that was never written.
 */
public final class SnapshotModel implements Model {
  /** The key of all operations. */
  static final String KEY = "registers";

  @Override
  public Object initial() {
    return Map.of();
  }

  @Override
  public Object step(Object state, Operation operation) {
    Map<Object, Object> values = new TreeMap<>((Map<?, ?>) state);
    if (operation.argument() instanceof Map<?, ?> written) {
      values.putAll(written);
      return values;
    }
    return operation.open() || ((Map<?, ?>) operation.result()).entrySet().stream()
        .allMatch(found -> found.getValue().equals(values.getOrDefault(found.getKey(), "")))
        ? state : IMPOSSIBLE;
  }

  @Override
  public boolean mayShow(Operation open, List<Operation> operations) {
    return open.argument() instanceof Map<?, ?> written && operations.stream().anyMatch(other ->
        other.result() instanceof Map<?, ?> found
            && found.entrySet().containsAll(written.entrySet()));
  }
}
