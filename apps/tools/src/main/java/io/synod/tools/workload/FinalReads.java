package io.synod.tools.workload;

import io.synod.testkit.linearizability.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what a service has at the end. */
public final class FinalReads {
  private static final int KEYS_PER_READ = 100;
  private static final int READER = -1;

  private FinalReads() {}

  /**
   * One more read of every key of a history; empty if the service does not answer.
   *
   * @param groupOf names the group that has a key, because one request goes to one group
   */
  public static Optional<List<Operation>> of(
      List<Operation> history, Session session, UnaryOperator<String> groupOf) {
    List<Operation> reads = new ArrayList<>();
    for (List<String> some : portions(history, groupOf)) {
      long invoked = System.nanoTime();
      Answer answer =
          session.call(Stream.concat(Stream.of("MGET"), some.stream()).toArray(String[]::new));
      if (!(answer instanceof Answer.Done done)) {
        return Optional.empty();
      }
      List<?> values = (List<?>) done.value();
      for (int i = 0; i < some.size(); i++) {
        Object value = LoadClient.value(KeyRing.kindOf(some.get(i)), values.get(i));
        reads.add(Operation.read(READER, some.get(i), value, invoked, System.nanoTime()));
      }
    }
    return Optional.of(reads);
  }

  private static List<List<String>> portions(
      List<Operation> history, UnaryOperator<String> groupOf) {
    List<List<String>> portions = new ArrayList<>();
    history.stream().map(Operation::key).distinct().sorted()
        .collect(Collectors.groupingBy(groupOf)).values().forEach(keys -> {
          for (int i = 0; i < keys.size(); i += KEYS_PER_READ) {
            portions.add(keys.subList(i, Math.min(keys.size(), i + KEYS_PER_READ)));
          }
        });
    return portions;
  }
}
