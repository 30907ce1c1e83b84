package io.synod.typed.cache;

import io.synod.api.format.Feature;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.typed.Command;
import io.synod.typed.Keys;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Finds out at a replica which leases have run out. Not replicated; for one thread.
 *
 * <p>A holder counts from sending its request, and a replica from a moment after it has applied
 * that. So when the longest lease has passed on the replica's monotonic clock, the holder has
 * stopped using it. This needs no leadership and no log time. After a restart it begins again.
 */
public final class LeaseTimer {
  /** The leases are searched so often in one duration, and end later by at most this share. */
  private static final int STEPS = 20;

  private final Leases leases;
  private final Leases.Terms terms;
  private final LeaseQueue queue;
  private final Deque<Mark> marks = new ArrayDeque<>();
  private long restoredAt;
  private long marked;
  private long runOut;

  /** At that time, the leases of all commands up to that number have run out. */
  private record Mark(long number, long nanos) {}

  public LeaseTimer(Leases leases) {
    this.leases = leases;
    this.terms = leases.terms();
    this.queue = leases.queue();
  }

  /** Called before each command. Rejects the request for a lease that no note could end. */
  public void before(Command<?, ?> command, StateMachine.Context log) {
    restoredAt = log.tokenFloor();
    if (command instanceof LeaseCommands.Acquire && !Feature.NOTES.isIn(log.logFormat())) {
      throw new CommandRejectedException("there are no leases until each member has been started"
          + " with a release of Synod that has log format " + Feature.NOTES.level());
    }
  }

  /** As {@link Leases#check}, with the keys that the command has at this point of the log. */
  public void check(Command<?, ?> command, StateMachine.Context log) {
    leases.check(command, Keys.of(command, log), log.tokenFloor());
  }

  /**
   * The number for {@link #end}, if that would end something.
   *
   * @param applied the number of the last command
   */
  public Optional<Long> due(long applied, long nanos) {
    boolean restored = queue.endedUpTo() < restoredAt;
    if (restored || !queue.byId().isEmpty()) {
      mark(Math.max(applied, restoredAt), nanos + terms.longestNanos());
    }
    while (!marks.isEmpty() && nanos - marks.getFirst().nanos() >= 0) {
      long number = marks.removeFirst().number();
      if (restored || queue.renewedUpTo(number).findAny().isPresent()) {
        runOut = number;
      }
    }
    return runOut > queue.endedUpTo() ? Optional.of(runOut) : Optional.empty();
  }

  private void mark(long number, long earliest) {
    if (number > marked) {
      marked = number;
      boolean sameStep = !marks.isEmpty() && marks.getLast().nanos() - earliest >= 0;
      marks.addLast(new Mark(number,
          sameStep ? marks.removeLast().nanos() : earliest + terms.duration().toNanos() / STEPS));
    }
  }

  /** Ends the leases that no later command has renewed. Every replica does so at the same entry. */
  public void end(long upTo) {
    queue.endUpTo(upTo);
  }

  public int count() {
    return leases.queue().byId().size();
  }
}
