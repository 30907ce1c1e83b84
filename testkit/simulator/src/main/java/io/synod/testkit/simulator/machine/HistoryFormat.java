package io.synod.testkit.simulator.machine;

import io.synod.testkit.linearizability.Model;
import io.synod.testkit.linearizability.Operation;

/** Converts an application's requests to operations on keys, for the linearizability checker. */
public interface HistoryFormat {
  /** The sequential behaviour of a key. */
  Model model();

  /**
   * The operation for a command or query with its answer, which is null if the outcome is unknown.
   */
  Operation operation(Call call, byte[] request, byte[] answer);

  /** The caller, and the times of call and return. */
  record Call(int client, long invoked, long returned) {}
}
