package io.synod.host;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/**
 * Finds out whether a host has restarted with other code than its unloaded replicas ran. Of those
 * that ran the same code, one starts. If it fails or runs other code, the records of the others say
 * nothing about what they would do now.
 */
final class CodeSamples {
  private final Set<Integer> sampled = new TreeSet<>();
  private final Map<Integer, LocalReplica> open = new TreeMap<>();

  /** Whether this replica, which ran that code, is the one to start. */
  boolean takes(LocalReplica replica, int code) {
    boolean isFirst = sampled.add(code);
    if (isFirst) {
      open.put(code, replica);
    }
    return isFirst;
  }

  /** {@code changed} gets each code that its sample has not confirmed, once. */
  void review(IntConsumer changed) {
    open.entrySet().removeIf(sample -> {
      LocalReplica replica = sample.getValue();
      Optional<Integer> now = replica.running().flatMap(HostContext.Running::code);
      if (replica.hasEnded() || now.isPresent() && !now.get().equals(sample.getKey())) {
        changed.accept(sample.getKey());
        return true;
      }
      // Until it is ready, the same code may still fail on its snapshot or its log.
      return now.isPresent() && replica.lastReport().health().isReady();
    });
  }
}
