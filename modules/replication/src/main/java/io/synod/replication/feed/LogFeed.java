package io.synod.replication.feed;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.node.OpenWork;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.ReplicatedStateMachine.LogReader;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Answers reads of the log. Consumers must not delay the cluster: all together get one read of the
 * disk at a time, and about one full answer from memory in a turn. Loop thread only.
 */
public final class LogFeed {
  private static final int MAX_BYTES = 1 << 20;
  /** Sending even an empty answer takes about as long as collecting so many bytes. */
  private static final int BYTES_PER_ANSWER = 16 << 10;
  private static final int MAX_WAITING = 1_024;
  /** Less than half of the time after which a client leaves a node. */
  private static final long WAIT_NANOS = Duration.ofMillis(400).toNanos();
  /** A follower with waiting consumers asks the leader so often, to hear of decisions at once. */
  private static final long HURRY_NANOS = Duration.ofMillis(500).toNanos();
  private static final long PAUSE_NANOS = Duration.ofMillis(1).toNanos();

  private record Read(String cluster, Position after, int maxBytes, long began, LogReader then) {
    LogPage page() {
      return new LogPage(cluster, after, maxBytes);
    }
  }

  private final NodeContext context;
  private final AppliedLog log;
  private final ArrayDeque<Read> waiting = new ArrayDeque<>();
  private final BooleanSupplier leads;
  private final Consumer<Runnable> catchUp;
  private long hurriedNanos;
  private boolean readsDisk;
  private long budget;
  private long largestLag;
  private long largestLagNanos;

  /**
   * {@code catchUp} is a linearizable read: it calls back, if it can, when all that any replica had
   * applied before is applied here. It also makes the leader tell decisions at once for a second.
   */
  public LogFeed(
      NodeContext context, AppliedLog log, BooleanSupplier leads, Consumer<Runnable> catchUp) {
    this.context = context;
    this.log = log;
    this.leads = leads;
    this.catchUp = catchUp;
    this.hurriedNanos = context.clock().nanos() - HURRY_NANOS;
  }

  public void read(String cluster, Position after, int maxBytes, LogReader then) {
    if (!after.cluster().isEmpty() && !after.cluster().equals(cluster)) {
      then.accept(new LogOutcome.Refused("the position is of cluster '" + after.cluster()
          + "', but this is '" + cluster + "'. Begin again with a copy of the state"));
    } else if (waiting.size() >= MAX_WAITING) {
      then.accept(new LogOutcome.Unavailable(
          MAX_WAITING + " reads of the log wait at " + context.self()));
    } else {
      enqueue(new Read(cluster, after, Math.max(1, Math.min(maxBytes, MAX_BYTES)),
          context.clock().nanos(), then));
    }
  }

  public OpenWork openWork() {
    return new OpenWork(0, 0, 0, waiting.size() + (readsDisk ? 1 : 0), recentLag());
  }

  /** A node cannot tell a slow consumer from one that has ended, so it forgets. */
  private long recentLag() {
    return context.clock().nanos() - largestLagNanos < Durations.SELDOM ? largestLag : 0;
  }

  private void enqueue(Read read) {
    waiting.add(read);
    long lag = log.last().instance().minus(read.after().instance());
    if (lag >= recentLag()) {
      largestLag = lag;
      largestLagNanos = read.began();
    }
    if (isAhead(read)) {
      catchUp.accept(() -> {
        if (isAhead(read) && waiting.remove(read)) {
          read.then().accept(read.page().ofOtherHistory());
        }
      });
    } else if (read.began() - hurriedNanos >= HURRY_NANOS && !leads.getAsBoolean()) {
      hurriedNanos = read.began();
      catchUp.accept(() -> {});
    }
  }

  private boolean isAhead(Read read) {
    return log.last().instance().before(read.after().instance());
  }

  /** A snapshot has replaced the state. */
  public void restored(LogPoint point) {
    log.restored(point);
  }

  /** The periodic tasks of the node cause enough turns to end the waiting. */
  public void endOfTurn() {
    if (waiting.isEmpty()) {
      return;
    }
    long now = context.clock().nanos();
    budget = MAX_BYTES;
    for (int left = waiting.size(); left > 0 && budget > 0; left--) {
      Read read = waiting.remove();
      if (!serve(read, now - read.began() >= WAIT_NANOS)) {
        waiting.add(read);
      }
    }
    if (budget <= 0 && !waiting.isEmpty()) {
      TimerKind.DEADLINE.after(context.timers(), PAUSE_NANOS, () -> {}); // causes a turn
    }
  }

  /** Returns false if the read must wait. */
  private boolean serve(Read read, boolean late) {
    LogPoint end = log.last();
    if (isAhead(read)) {
      return late && answer(read, new LogOutcome.Unavailable(
          context.self() + " has applied the log only up to instance " + end.instance()));
    }
    InstanceId from = read.after().firstUnread();
    if (end.instance().before(from)) {
      return late && answer(read, read.page().atEnd(end));
    } else if (!read.then().hasRoom()) {
      return late && answer(read, new LogOutcome.Unavailable(
          "earlier answers of " + context.self() + " have not been received yet"));
    } else if (!from.before(log.firstRecent())) {
      LogPage page = read.page();
      LogOutcome outcome = page.of(log.recentFrom(from));
      budget -= page.searchedBytes();
      return answer(read, outcome);
    }
    if (log.archive().has(from)) {
      return !readsDisk && readDisk(read, from);
    }
    return answer(read, new LogOutcome.Truncated(Position.after(log.first().plus(-1))));
  }

  private boolean readDisk(Read read, InstanceId from) {
    readsDisk = true;
    log.archive().read(from, read.maxBytes(), values -> {
      readsDisk = false;
      if (values.isEmpty()) {
        waiting.add(read);
      } else {
        answer(read, read.page().of(values.iterator()));
      }
    });
    return true;
  }

  private boolean answer(Read read, LogOutcome outcome) {
    budget -= BYTES_PER_ANSWER;
    read.then().accept(outcome);
    return true;
  }

  public boolean isAnyWaiting() {
    return readsDisk || !waiting.isEmpty();
  }
}
