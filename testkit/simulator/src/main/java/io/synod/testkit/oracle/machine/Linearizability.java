package io.synod.testkit.oracle.machine;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.HashMap;
import java.util.Map;
import org.agrona.collections.Long2LongHashMap;

/**
 * Linearizability of a counter. The answer to each command and each read is a count, which is its
 * position in one total order. So only real time remains to be checked: an operation that is
 * invoked after an answer has a position after that answer, and no answer includes operations that
 * were not invoked yet. Reads under a lease are checked in the same way, as long as the clocks stay
 * within the bound that leases rely on.
 */
public final class Linearizability extends Oracle {
  private static final long NEVER = -1;

  private final Map<Command, Long> floors = new HashMap<>();
  private final Long2LongHashMap readFloors = new Long2LongHashMap(NEVER);
  private long answered;
  private Command lastCommand;
  private long lastRead;
  private long appliedMost;
  private boolean boundBroken;

  /** Reports to {@code reporter}. */
  public Linearizability(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void invoked(Command command) {
    floors.put(command, answered);
  }

  @Override
  public void applied(NodeRun run, InstanceId instance, Command command, Step step) {
    appliedMost = Math.max(appliedMost, step.count());
    Long floor = floors.get(command);
    if (floor != null && step.count() <= floor) {
      violated(
          "count " + floor + " had been answered before " + command + " was submitted",
          run + " applied it as number " + step.count() + " at instance " + instance);
    }
  }

  @Override
  public void acknowledged(Command command, InstanceId instance, long count) {
    floors.remove(command);
    raise(count, command, 0);
  }

  @Override
  public void clocksBreakBound() {
    boundBroken = true;
  }

  @Override
  public void readInvoked(long request, ReadMode mode) {
    readFloors.put(request, answered);
  }

  @Override
  public void readAnswered(long request, ReadMode mode, long count) {
    long floor = readFloors.remove(request);
    if (floor == NEVER) {
      return;
    }
    boolean mayBeStale = mode == ReadMode.LEASE && boundBroken;
    if (mayBeStale) {
      exempted(Exemption.LEASE_READ_BEYOND_DRIFT);
    }
    if (count < floor && !mayBeStale) {
      violated(
          "count " + floor + " had been answered before read " + request + " was asked (the highest"
              + " answer by now is that of " + highest() + ")",
          "the read, " + mode + ", answered " + count);
    } else if (count > appliedMost) {
      violated("read " + request + " answered " + count, "only " + appliedMost + " were applied");
    }
    raise(count, null, request);
  }

  private void raise(long count, Command command, long request) {
    if (count > answered) {
      answered = count;
      lastCommand = command;
      lastRead = request;
    }
  }

  private String highest() {
    return lastCommand == null ? "read " + lastRead : lastCommand.toString();
  }
}
