package io.synod.node.finding;

import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Logs the findings that last, from time to time again, and their end. Loop thread only. */
public final class FindingLog {
  private final NodeContext context;
  /** When each of the current findings began, by key. */
  private final Map<String, Long> since = new TreeMap<>();
  /** In the order of logging. Problems stay until all have ended, because they may take turns. */
  private final Map<String, Logged> logged = new LinkedHashMap<>();

  private record Logged(Finding finding, long atNanos) {}

  public FindingLog(NodeContext context) {
    this.context = context;
  }

  /** These are the findings now; called every second. */
  public void update(Optional<Finding> problem, List<Finding> warnings) {
    Map<String, Finding> current = new LinkedHashMap<>();
    problem.ifPresent(found -> current.put(found.key(), found));
    warnings.forEach(found -> current.put(found.key(), found));
    since.keySet().retainAll(current.keySet());
    if (problem.isEmpty()) { // a problem may hide a warning that has not ended
      logEnds(current);
    }
    current.values().forEach(this::logIfDue);
  }

  private void logEnds(Map<String, Finding> current) {
    for (Logged entry : List.copyOf(logged.values())) {
      Finding finding = entry.finding();
      if (!current.containsKey(finding.key())) {
        logged.remove(finding.key());
        if (!finding.over().isEmpty()) {
          context.log().info(finding.over());
        }
      }
    }
  }

  private void logIfDue(Finding finding) {
    long now = context.clock().nanos();
    long began = since.computeIfAbsent(finding.key(), key -> now);
    Logged last = logged.get(finding.key());
    if (now - began < finding.graceNanos()
        || last != null && now - last.atNanos() < Durations.REMINDER) {
      return;
    }
    logged.put(finding.key(), new Logged(finding, now));
    if (finding.kind() == Finding.Kind.NOT_A_MEMBER) {
      context.log().info(finding.text()); // the usual way of a new node
    } else {
      context.log().warn(finding.text());
    }
  }
}
