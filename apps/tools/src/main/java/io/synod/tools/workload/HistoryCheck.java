package io.synod.tools.workload;

import io.synod.testkit.linearizability.LinearizabilityChecker;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.ValueModel;
import io.synod.testkit.linearizability.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compares what clients were told with what the cluster has at the end.
 *
 * @param acknowledged how many acknowledged changes were looked for
 * @param missing acknowledged changes that are not there
 * @param repeated changes that took effect more than once
 * @param rejected changes that took effect although they were rejected
 * @param verdict whether all answers together are linearizable
 */
public record HistoryCheck(
    long acknowledged, long missing, long repeated, long rejected, Verdict verdict) {
  private static final String END = ";";

  /**
   * Checks a history.
   *
   * @param before what the clients did before the final reads
   * @param refused changes that were rejected
   * @param end the final reads, one of every key; empty if the cluster did not answer
   * @param all all operations, also those after the final reads
   */
  public static HistoryCheck of(List<Operation> before, List<Operation> refused,
      List<Operation> end, List<Operation> all) {
    Map<String, Object> values = new HashMap<>();
    end.forEach(read -> values.put(read.key(), read.result()));
    Appended appended = new Appended(values);
    Counted counted = new Counted();
    before.stream().filter(operation -> values.containsKey(operation.key()))
        .forEach(operation -> {
          appended.add(operation);
          counted.add(operation);
        });
    return new HistoryCheck(appended.acknowledged + counted.acknowledged,
        appended.missing + counted.missing(values),
        appended.repeated + counted.repeated(values),
        refused.stream().filter(appended::isThere).count(),
        new LinearizabilityChecker(ValueModel.register()).check(all));
  }

  /** Empty if there were too many answers to decide it. */
  public Optional<Boolean> linearizable() {
    return verdict instanceof Verdict.Undecided
        ? Optional.empty() : Optional.of(verdict.linearizable());
  }

  /** What must not have happened. */
  public List<String> findings() {
    List<String> findings = new ArrayList<>();
    if (missing > 0) {
      findings.add(missing + " of " + acknowledged + " acknowledged changes are missing");
    }
    if (repeated > 0) {
      findings.add(repeated + " changes took effect more than once");
    }
    if (rejected > 0) {
      findings.add(rejected + " changes took effect although they were rejected");
    }
    if (verdict instanceof Verdict.Violation) {
      findings.add(verdict.toString());
    }
    return findings;
  }

  /** Appended texts are unique, so each can be looked for. */
  private static final class Appended {
    private final Map<String, Object> values;
    private final Map<String, Set<String>> parts = new HashMap<>();
    private long acknowledged;
    private long missing;
    private long repeated;

    Appended(Map<String, Object> values) {
      this.values = values;
    }

    void add(Operation operation) {
      if (operation.kind() != Operation.Kind.APPEND) {
        return;
      }
      if (!operation.open()) {
        acknowledged++;
        missing += isThere(operation) ? 0 : 1;
      }
    }

    boolean isThere(Operation operation) {
      return operation.kind() == Operation.Kind.APPEND && parts
          .computeIfAbsent(operation.key(), this::split).contains(operation.argument().toString());
    }

    private Set<String> split(String key) {
      Set<String> found = new HashSet<>();
      Object value = values.get(key);
      if (value != null) {
        for (String part : value.toString().split(END)) {
          repeated += found.add(part + END) ? 0 : 1;
        }
      }
      return found;
    }
  }

  /** Counters that only grow. */
  private static final class Counted {
    private final Map<String, Long> least = new HashMap<>();
    private final Map<String, Long> most = new HashMap<>();
    private final Set<String> others = new HashSet<>();
    private long acknowledged;

    void add(Operation operation) {
      if (operation.kind() != Operation.Kind.ADD) {
        return;
      }
      if ((Long) operation.argument() != 1) {
        others.add(operation.key());
        return;
      }
      acknowledged += operation.open() ? 0 : 1;
      least.merge(operation.key(), operation.open() ? 0L : 1L, Long::sum);
      most.merge(operation.key(), 1L, Long::sum);
    }

    long missing(Map<String, Object> values) {
      return least.keySet().stream().filter(key -> !others.contains(key))
          .mapToLong(key -> Math.max(0, least.get(key) - value(values, key))).sum();
    }

    long repeated(Map<String, Object> values) {
      return most.keySet().stream().filter(key -> !others.contains(key))
          .mapToLong(key -> Math.max(0, value(values, key) - most.get(key))).sum();
    }

    private static long value(Map<String, Object> values, String key) {
      return values.get(key) instanceof Long number ? number : 0;
    }
  }
}
