package io.synod.testkit.oracle.layer;

import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BoundedHistory;
import java.util.HashSet;
import java.util.Set;
import org.agrona.collections.Long2LongHashMap;

/**
 * Validity: every delivered value was proposed by a process (except SKIP), and every command that
 * takes effect was submitted by a client.
 */
public final class Validity extends Oracle {
  private static final int PROPOSALS = 1 << 16;
  private static final int INSTANCES = 1 << 16;

  private final BoundedHistory<Value> judged = new BoundedHistory<>(INSTANCES);
  private Set<Value> proposed = new HashSet<>();
  private Set<Value> proposedBefore = new HashSet<>();
  private final Long2LongHashMap invoked = new Long2LongHashMap(0);

  /** Reports to {@code reporter}. */
  public Validity(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void proposed(NodeRun run, Value value) {
    proposed.add(value);
    if (proposed.size() > PROPOSALS) {
      proposedBefore = proposed; // Older proposals are decided or lost.
      proposed = new HashSet<>();
    }
  }

  @Override
  public void delivered(NodeRun run, InstanceId instance, Value value) {
    Value known = judged.get(instance.number());
    if (value == known || value.kind() == Value.Kind.SKIP || value.equals(known)) {
      return;
    }
    judged.put(instance.number(), value);
    if (!proposed.contains(value) && !proposedBefore.contains(value)) {
      violated(
          run + " delivered " + value + " at instance " + instance, "no process proposed that"
              + " value");
    }
  }

  @Override
  public void invoked(Command command) {
    invoked.put(command.origin(), Math.max(command.sequence(), invoked.get(command.origin())));
  }

  @Override
  public void applied(NodeRun run, InstanceId instance, Command command, Step step) {
    if (command.sequence() > invoked.get(command.origin())) {
      violated(
          run + " applied " + command + " at instance " + instance,
          "the last command that its client submitted is #" + invoked.get(command.origin()));
    }
  }
}
