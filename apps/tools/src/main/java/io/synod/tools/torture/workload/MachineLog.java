package io.synod.tools.torture.workload;

import io.synod.api.model.InstanceId;
import io.synod.tools.torture.machine.MachineTrace.Applied;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What all replicas together have applied. */
final class MachineLog {
  private final SortedMap<InstanceId, List<Applied>> commands = new TreeMap<>();
  private final Map<InstanceId, String> sources = new HashMap<>();
  private final List<String> differences = new ArrayList<>();

  /** Adds what a process has applied since its start, in this order. */
  void add(String source, List<Applied> applied) {
    for (int i = 0; i < applied.size();) {
      InstanceId instance = applied.get(i).instance();
      int end = i;
      while (end < applied.size() && applied.get(end).instance().equals(instance)) {
        end++;
      }
      add(source, instance, applied.subList(i, end));
      i = end;
    }
  }

  /** A process may have ended in the middle of an instance. */
  private void add(String source, InstanceId instance, List<Applied> applied) {
    List<Applied> known = commands.getOrDefault(instance, List.of());
    for (int i = 0; i < Math.min(known.size(), applied.size()); i++) {
      if (!known.get(i).isSame(applied.get(i))) {
        differences.add("the replicas differ: command " + i + " of instance " + instance + " is "
            + known.get(i) + " in " + sources.get(instance) + ", and " + applied.get(i) + " in "
            + source);
      }
    }
    if (applied.size() > known.size()) {
      commands.put(instance, List.copyOf(applied));
      sources.put(instance, source);
    }
  }

  /** All commands, by instance. */
  SortedMap<InstanceId, List<Applied>> commands() {
    return commands;
  }

  /** Commands that are not the same or did not have the same result at all replicas. */
  List<String> differences() {
    return differences;
  }
}
