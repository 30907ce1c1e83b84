package io.synod.testkit.oracle.machine;

import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;

/**
 * A snapshot is equivalent to the commands that it replaces: restoring it and applying the rest of
 * the log gives the same state as applying all commands.
 */
public final class SnapshotEquivalence extends Oracle implements MachineObserver {
  /** Reports to {@code reporter}. */
  public SnapshotEquivalence(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void replayed(NodeRun run, Point at, long from, Hashes hashes) {
    if (hashes.differ()) {
      violated(
          run + " has a state with hash " + Long.toHexString(hashes.expected()) + " after " + at,
          "a fresh instance that restored its snapshot of command number " + from
              + " and applied the commands after it has one with hash "
              + Long.toHexString(hashes.found()));
    }
  }
}
