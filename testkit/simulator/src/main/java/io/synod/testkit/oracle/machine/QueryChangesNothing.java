package io.synod.testkit.oracle.machine;

import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;

/** A query does not change the state, because only one replica executes it. */
public final class QueryChangesNothing extends Oracle implements MachineObserver {
  /** Reports to {@code reporter}. */
  public QueryChangesNothing(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void queried(NodeRun run, Point at, Hashes hashes) {
    if (hashes.differ()) {
      violated(
          run + " has a state with hash " + Long.toHexString(hashes.expected()) + " after " + at,
          "after a query it has one with hash " + Long.toHexString(hashes.found()));
    }
  }
}
