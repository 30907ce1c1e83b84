package io.synod.testkit.oracle.machine;

import io.synod.testkit.oracle.Bytes;
import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.Arrays;
import org.agrona.collections.Long2ObjectHashMap;

/** All replicas give the same answer to the same command of the log. */
public final class SameResult extends Oracle implements MachineObserver {
  private final Long2ObjectHashMap<Seen> first = new Long2ObjectHashMap<>();

  /** Reports to {@code reporter}. */
  public SameResult(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void applied(NodeRun run, AppliedCommand step) {
    Seen seen = first.get(step.at().number());
    if (seen == null) {
      first.put(step.at().number(), new Seen(run, step.result()));
    } else if (!Arrays.equals(seen.result, step.result())) {
      violated(
          seen.run + " answered " + Bytes.text(seen.result) + " to " + step.at() + ", "
              + Bytes.text(step.command()),
          run + " answered " + Bytes.text(step.result()));
    }
  }

  private record Seen(NodeRun run, byte[] result) {}
}
