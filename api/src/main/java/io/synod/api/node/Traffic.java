package io.synod.api.node;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Counts the requests that reach a process in one way, each when it is answered. Thread-safe; a
 * request costs one addition, for which threads do not wait for each other.
 */
public final class Traffic {
  private final List<LongAdder> answers =
      Stream.of(Answer.values()).map(any -> new LongAdder()).toList();
  private volatile IntSupplier connections = () -> 0;

  /** How a request has ended. */
  public enum Answer {
    DONE, REDIRECTED, UNAVAILABLE, OVERLOADED, UNKNOWN, INVALID, REJECTED, DENIED;

    public boolean isError() {
      return this != DONE && this != REDIRECTED;
    }

    /** Whether the service is at fault, and not the request. */
    public boolean isFailure() {
      return this == UNAVAILABLE || this == OVERLOADED || this == UNKNOWN;
    }

    public static Answer of(Outcome outcome) {
      if (outcome instanceof Outcome.Rejected rejected) {
        return switch (rejected.reason()) {
          case OVERLOADED -> OVERLOADED;
          case TOO_LARGE -> INVALID;
          case UNAVAILABLE, CLOSED -> UNAVAILABLE;
          case STATE_MACHINE, SKIPPED -> REJECTED;
        };
      }
      return outcome instanceof Outcome.Indeterminate ? UNKNOWN : DONE;
    }

    public static Answer of(ReadOutcome outcome) {
      if (outcome instanceof ReadOutcome.Answer) {
        return DONE;
      }
      return outcome instanceof ReadOutcome.Failed ? INVALID : UNAVAILABLE;
    }
  }

  /** Watches and caches wait for the next entry with such reads, which end so in an idle log. */
  public static boolean isEndOfWait(ReadMode mode, InstanceId minIndex, ReadOutcome outcome) {
    return outcome instanceof ReadOutcome.Unavailable && mode == ReadMode.STALE
        && !minIndex.equals(InstanceId.NONE);
  }

  public void count(Answer answer) {
    answers.get(answer.ordinal()).increment();
  }

  /** The requests with such an answer since the start. */
  public long total(Predicate<Answer> which) {
    return Stream.of(Answer.values()).filter(which)
        .mapToLong(answer -> answers.get(answer.ordinal()).sum()).sum();
  }

  /** Sets who knows the number of open connections, on any thread. */
  public void connectionsFrom(IntSupplier port) {
    connections = port;
  }

  public int connections() {
    return connections.getAsInt();
  }
}
