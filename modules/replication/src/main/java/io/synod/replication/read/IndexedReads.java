package io.synod.replication.read;

import io.synod.api.effect.Timers;
import io.synod.api.replication.ReadOutcome;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/** Reads whose index is known. Answers each one when the log is applied up to its index. */
final class IndexedReads {
  static final String NO_QUORUM = "no quorum answered in time";
  /** How often a blocked read is tried again. More often would take time from other requests. */
  private static final long RETRY_NANOS = 2 * Durations.ROUND_TRIP;

  private final Timers timers;
  private final QueryExecutor queryExecutor;
  private final List<WaitingRead> waiting = new ArrayList<>();
  /** Reads that could be answered, but whose callers have no space for the answer. */
  private final List<WaitingRead> blocked = new ArrayList<>();
  private final Consumer<WaitingRead> withoutRoom = this::block;

  IndexedReads(Timers timers, QueryExecutor queryExecutor) {
    this.timers = timers;
    this.queryExecutor = queryExecutor;
  }

  boolean isApplied(long index) {
    return queryExecutor.applied().number() >= index;
  }

  void add(WaitingRead read) {
    if (isApplied(read.index())) {
      answer(read);
    } else {
      waiting.add(read);
    }
  }

  private void answer(WaitingRead read) {
    queryExecutor.ask(read, withoutRoom);
  }

  private void block(WaitingRead read) {
    if (blocked.isEmpty()) {
      TimerKind.POLL.after(timers, RETRY_NANOS, this::answerBlocked);
    }
    blocked.add(read);
  }

  private void answerBlocked() {
    List<WaitingRead> again = new ArrayList<>(blocked);
    blocked.clear();
    again.forEach(this::answer);
  }

  void onApplied() {
    if (waiting.isEmpty()) {
      return;
    }
    List<WaitingRead> ready = new ArrayList<>();
    long now = queryExecutor.applied().number();
    Iterator<WaitingRead> all = waiting.iterator();
    while (all.hasNext()) {
      WaitingRead read = all.next();
      if (read.index() <= now) {
        ready.add(read);
        all.remove();
      }
    }
    ready.forEach(this::answer);
  }

  /** Answers the overdue reads that wait for the log. */
  void expireDeadlines(long now) {
    List<WaitingRead> late = new ArrayList<>();
    WaitingRead.takeLate(waiting, now, late);
    late.forEach(read -> read.then().accept(new ReadOutcome.Unavailable(
        queryExecutor.isHandedOver(read.index()) ? queryExecutor.describeLag() : NO_QUORUM)));
  }

  /** Moves the overdue reads that wait for their callers to {@code late}. */
  void takeLateBlocked(long now, List<WaitingRead> late) {
    WaitingRead.takeLate(blocked, now, late);
  }

  boolean isAnyWaiting() {
    return !waiting.isEmpty() || !blocked.isEmpty() || queryExecutor.isAnyWaiting();
  }
}
