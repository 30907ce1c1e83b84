package io.synod.tools.bench.groups;

import io.synod.api.replication.Outcome;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Three servers in this process, each with one port and a replica of every group. A command is
 * answered when it is applied, and a majority has forced it. The end of the process stops them.
 * ServiceLoader finds those of other systems.
 */
public interface ManyGroups {
  int SERVERS = 3;

  /** The name of the system's directory in {@code apps/benchmarks}. */
  String name();

  /** Starts the servers without groups. Blocks. */
  void start(Path directory) throws Exception;

  /** Adds groups until there are so many. Blocks until all have a leader. */
  void grow(int groups) throws Exception;

  /** Submits a command to the leader of a group, counted from 0. Any thread may call it. */
  CompletionStage<Outcome> submit(int group, byte[] command);

  /** The number of commands that all replicas together have applied. */
  long applied();

  /** How much of each kind of work the system has done so far. */
  default Map<String, Long> counts() {
    return Map.of();
  }
}
