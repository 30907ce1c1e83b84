package io.synod.testkit.oracle.machine;

import io.synod.api.model.InstanceId;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BoundedHistory;

/**
 * Equal prefixes of the log give equal states: after the n-th command, all replicas have the same
 * digest.
 */
public final class ReplicaDeterminism extends Oracle {
  private static final int COMMANDS = 1 << 18;

  private final BoundedHistory<Seen> first = new BoundedHistory<>(COMMANDS);

  /** Reports to {@code reporter}. */
  public ReplicaDeterminism(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void applied(NodeRun run, InstanceId instance, Command command, Step step) {
    Seen seen = first.get(step.count());
    if (seen == null) {
      first.put(step.count(), new Seen(run, instance.number(), step.digest()));
    } else if (seen.digest != step.digest() || seen.instance != instance.number()) {
      violated(
          seen.run + " has digest " + Long.toHexString(seen.digest) + " after command number "
              + step.count() + ", applied at instance " + seen.instance,
          run + " has " + Long.toHexString(step.digest()) + " after it, at " + instance);
    }
  }

  private record Seen(NodeRun run, long instance, long digest) {}
}
