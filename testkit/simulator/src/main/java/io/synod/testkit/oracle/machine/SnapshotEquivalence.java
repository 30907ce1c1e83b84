package io.synod.testkit.oracle.machine;

import io.synod.testkit.oracle.Bytes;
import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.Arrays;
import java.util.Optional;

/**
 * A snapshot is equivalent to the commands that it replaces: restoring it and applying the rest of
 * the log gives the same state and the same answers as applying all commands.
 */
public final class SnapshotEquivalence extends Oracle implements MachineObserver {
  private Optional<Difference> first = Optional.empty();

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

  @Override
  public void answeredAgain(NodeRun run, Point at, long from, Answers answers) {
    if (first.isEmpty() && !Arrays.equals(answers.expected(), answers.found())) {
      first = Optional.of(new Difference(
          run + " answered " + Bytes.text(answers.expected()) + " to "
              + Bytes.text(answers.request()) + " at " + at,
          "a fresh instance that restored its snapshot of command number " + from + " answers "
              + Bytes.text(answers.found()) + ". Does the snapshot lack something, or does the code"
              + " compare values with == instead of equals?"));
    }
  }

  /** Only now, because most faults change an answer, and other oracles name them better. */
  @Override
  public void ended() {
    first.ifPresent(difference -> violated(difference.original, difference.restored));
  }

  private record Difference(String original, String restored) {}
}
