package io.synod.testkit.oracle.machine;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ReplicaState;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BoundedHistory;
import java.util.List;

/**
 * Every acknowledged command has taken effect as its acknowledgement said, in an instance not above
 * the one named there, and is in the final state of every running node. The same holds for
 * everything that a read has shown to a client.
 */
public final class Durability extends Oracle {
  private static final int COMMANDS = 1 << 18;

  private final BoundedHistory<Applied> byCount = new BoundedHistory<>(COMMANDS);
  private long oldest = 1;
  private long promised;
  private String promise = "";

  /** Reports to {@code reporter}. */
  public Durability(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void applied(NodeRun run, InstanceId instance, Command command, Step step) {
    if (byCount.get(step.count()) == null) {
      byCount.put(step.count(), new Applied(command, instance, step.digest()));
      oldest = Math.max(oldest, step.count() - COMMANDS + 1);
    }
  }

  @Override
  public void acknowledged(Command command, InstanceId instance, long count) {
    Applied there = byCount.get(count);
    String claim =
        command + " was acknowledged as number " + count + " at instance " + instance;
    if (there == null ? count >= oldest : !command.equals(there.command)) {
      violated(claim, there == null
          ? "no replica has applied a command with that number" : "that number is "
              + there.command);
    } else if (there != null && instance.before(there.instance)) {
      violated(claim, "it took effect at instance " + there.instance);
    }
    if (count > promised) {
      promised = count;
      promise = claim;
    }
  }

  @Override
  public void readAnswered(long request, ReadMode mode, long count) {
    if (count > promised) {
      promised = count;
      promise = "read " + request + " showed " + count + " commands";
    }
  }

  @Override
  public void ended(List<ReplicaState> replicas) {
    for (ReplicaState replica : replicas) {
      judge(replica);
    }
  }

  private void judge(ReplicaState replica) {
    long count = replica.count();
    Applied last = byCount.get(count);
    if (count < promised) {
      violated(promise, replica.run() + " ended with " + count + " commands");
    } else if (count > 0 && (last == null || last.digest != replica.digest())) {
      violated(
          last == null ? "no replica has applied command number " + count
              : "the first " + count + " commands of the log have digest " + last.digest,
          replica.run() + " ended with digest " + replica.digest());
    }
  }

  private record Applied(Command command, InstanceId instance, long digest) {}
}
