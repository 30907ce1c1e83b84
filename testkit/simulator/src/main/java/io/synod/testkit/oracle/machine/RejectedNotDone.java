package io.synod.testkit.oracle.machine;

import io.synod.api.model.InstanceId;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.HashSet;
import java.util.Set;

/**
 * A refusal is definite: a rejected command never takes effect, neither before nor after the
 * refusal.
 */
public final class RejectedNotDone extends Oracle {
  private final Set<Command> rejected = new HashSet<>();
  private final Set<Command> applied = new HashSet<>();

  /** Reports to {@code reporter}. */
  public RejectedNotDone(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void rejected(Command command) {
    rejected.add(command);
    if (applied.contains(command)) {
      violated(command + " took effect", "its client was told that it was rejected");
    }
  }

  @Override
  public void applied(NodeRun run, InstanceId instance, Command command, Step step) {
    if (command.session()) {
      return;
    }
    applied.add(command);
    if (rejected.contains(command)) {
      violated(
          "the client of " + command + " was told that it was rejected",
          run + " applied it at instance " + instance);
    }
  }
}
