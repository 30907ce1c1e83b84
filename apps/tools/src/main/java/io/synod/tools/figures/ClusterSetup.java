package io.synod.tools.figures;

import java.util.LinkedHashMap;
import java.util.Map;

/** A cluster that the paper measures: the number of processes and the configuration keys. */
record ClusterSetup(int processes, Map<String, String> keys) {
  /** At most ten concurrent instances, like the paper's thread pool. */
  private static final String CONCURRENT = "10";

  ClusterSetup {
    keys = Map.copyOf(keys);
  }

  /** Fast Paxos as the paper defines it, with concurrent instances. */
  static ClusterSetup fast(int processes) {
    return new ClusterSetup(processes, stable("multi-paxos"))
        .with("synod.broadcast.window", CONCURRENT);
  }

  /** Regular Paxos: reads and writes for every batch, and forces a log before delivery. */
  static ClusterSetup regular(int processes) {
    return new ClusterSetup(processes, stable("paxos"));
  }

  ClusterSetup consecutive() {
    return with("synod.broadcast.window", "1");
  }

  ClusterSetup perMessage() {
    return with("synod.broadcast.batch-count", "1");
  }

  ClusterSetup withoutForcedLogs() {
    return with("synod.register", "volatile").with("synod.storage", "memory");
  }

  /** Refuses commands early when more than this number would wait. */
  ClusterSetup waitingAtMost(int commands) {
    return with("synod.replication.max-waiting", String.valueOf(commands));
  }

  ClusterSetup withoutSnapshots() {
    return with("synod.snapshot.every-bytes", "1024G");
  }

  private ClusterSetup with(String key, String value) {
    Map<String, String> changed = new LinkedHashMap<>(keys);
    changed.put(key, value);
    return new ClusterSetup(processes, changed);
  }

  /**
   * Long time-outs, so that a busy machine does not look like a failed leader: only stable periods
   * are measured.
   */
  private static Map<String, String> stable(String variant) {
    return Map.of(
        "synod.variant", variant, "synod.election.timeout", "10s", "synod.election.timeout-max",
        "30s");
  }
}
