package io.synod.testkit.oracle.machine;

import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Replica determinism: after the same prefix of the log all replicas have the same state, whether
 * they have applied the commands or restored a snapshot.
 */
public final class StateByInstance extends Oracle implements MachineObserver {
  private final Long2ObjectHashMap<Seen> first = new Long2ObjectHashMap<>();

  /** Reports to {@code reporter}. */
  public StateByInstance(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void hashed(NodeRun run, Point at, long hash) {
    Seen seen = first.get(at.number());
    if (seen == null) {
      first.put(at.number(), new Seen(run, at, hash));
    } else if (seen.hash != hash) {
      violated(
          seen.run + " has a state with hash " + Long.toHexString(seen.hash) + " after "
              + seen.at,
          run + " has one with hash " + Long.toHexString(hash) + " after " + at);
    }
  }

  private record Seen(NodeRun run, Point at, long hash) {}
}
