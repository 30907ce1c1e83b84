package io.synod.testkit.oracle.machine;

import io.synod.api.model.InstanceId;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BoundedHistory;
import org.agrona.collections.Long2LongHashMap;

/**
 * Exactly once: in the log, the commands of a session take effect in the order of their sequence
 * numbers, without gaps and without duplicates; those of a node that submits commands itself take
 * effect in order, without duplicates.
 */
public final class ExactlyOnce extends Oracle {
  private static final int COMMANDS = 1 << 18;

  private final BoundedHistory<Command> byCount = new BoundedHistory<>(COMMANDS);
  private final Long2LongHashMap lastOf = new Long2LongHashMap(0);
  private long last;

  /** Reports to {@code reporter}. */
  public ExactlyOnce(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void applied(NodeRun run, InstanceId instance, Command command, Step step) {
    Command known = byCount.get(step.count());
    if (known == null && step.count() > last) {
      judgeNoGap(run, step.count());
      last = step.count();
      byCount.put(last, command);
      first(run, instance, command);
    } else if (known == null) {
      return; // The replica is so far behind that the command was forgotten here.
    } else if (!known.equals(command)) {
      violated(
          "command number " + step.count() + " of the log is " + known,
          run + " applied " + command + " as that number, at instance " + instance);
    }
  }

  private void judgeNoGap(NodeRun run, long count) {
    if (count > last + 1) {
      violated(
          "no replica has applied more than " + last + " commands",
          run + " continued with command number " + count);
    }
  }

  private void first(NodeRun run, InstanceId instance, Command command) {
    long before = lastOf.get(command.origin());
    boolean fits = command.session()
        ? command.sequence() == before + 1
        : command.sequence() > before;
    if (!fits) {
      violated(
          "the last command of that origin to take effect was #" + before,
          run + " then applied " + command + " at instance " + instance);
    }
    lastOf.put(command.origin(), Math.max(before, command.sequence()));
  }
}
