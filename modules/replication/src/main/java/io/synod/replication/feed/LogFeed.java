package io.synod.replication.feed;

import io.synod.api.effect.LogArchive;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.ReplicatedStateMachine.LogReader;
import java.time.Duration;
import java.util.ArrayDeque;

/**
 * Answers reads of the log. Consumers must not delay the cluster: all together get one read of the
 * disk at a time, and about one full answer from memory in a turn. Loop thread only.
 */
public final class LogFeed {
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_WAITING = 1_024;
  /** Less than half of the time after which a client leaves a node. */
  private static final long WAIT_NANOS = Duration.ofMillis(400).toNanos();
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
  private final Runnable hurry;
  private long hurriedNanos;
  private InstanceId hurriedAt = InstanceId.NONE;
  private boolean readsDisk;
  private long budget;

  /** {@code hurry} makes the leader tell its decisions at once for a second. */
  public LogFeed(NodeContext context, AppliedLog log, Runnable hurry) {
    this.hurry = hurry;
    this.hurriedNanos = context.clock().nanos() - HURRY_NANOS;
    this.context = context;
    this.log = log;
  }

  public void read(String cluster, Position after, int maxBytes, LogReader then) {
    if (!after.cluster().isEmpty() && !after.cluster().equals(cluster)) {
      then.accept(new LogOutcome.Refused("the position is of cluster '" + after.cluster()
          + "', but this is '" + cluster + "'. Begin again with a query or a backup"));
    } else if (waiting.size() >= MAX_WAITING) {
      then.accept(new LogOutcome.Unavailable(
          MAX_WAITING + " reads of the log wait at " + context.self()));
    } else {
      waiting.add(new Read(cluster, after, Math.max(1, Math.min(maxBytes, MAX_BYTES)),
          context.clock().nanos(), then));
      hurryIfBusy();
    }
  }

  /** A consumer of an idle log causes no message. */
  private void hurryIfBusy() {
    long now = context.clock().nanos();
    if (now - hurriedNanos >= HURRY_NANOS && hurriedAt.before(log.last().instance())) {
      hurriedNanos = now;
      hurriedAt = log.last().instance();
      hurry.run();
    }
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
      context.timers().after(PAUSE_NANOS, () -> {}); // causes a turn
    }
  }

  /** Returns false if the read must wait. */
  private boolean serve(Read read, boolean late) {
    LogPoint end = log.last();
    boolean behind = end.instance().before(read.after().instance());
    if (behind || !read.then().hasRoom()) {
      return late && answer(read, new LogOutcome.Unavailable(behind
          ? context.self() + " has applied the log only up to instance " + end.instance()
          : "earlier answers of " + context.self() + " have not been received yet"));
    }
    InstanceId from = read.after().firstUnread();
    if (end.instance().before(from)) {
      return late && answer(read, read.page().atEnd(end));
    } else if (!from.before(log.firstRecent())) {
      return answer(read, read.page().of(log.recentFrom(from)));
    }
    LogArchive archive = log.archive();
    if (archive.has(from)) {
      return !readsDisk && readDisk(read, from);
    }
    boolean reachesFurther = archive.has(log.firstRecent().plus(-1));
    InstanceId first = reachesFurther ? archive.first() : log.firstRecent();
    return answer(read, new LogOutcome.Truncated(Position.after(first.plus(-1))));
  }

  private boolean readDisk(Read read, InstanceId from) {
    readsDisk = true;
    log.archive().read(from, read.maxBytes(), values -> {
      readsDisk = false;
      if (values.isEmpty()) {
        waiting.add(read);
      } else {
        answer(read, read.page().of(values));
      }
    });
    return true;
  }

  private boolean answer(Read read, LogOutcome outcome) {
    if (outcome instanceof LogOutcome.Commands page) {
      page.commands().forEach(command -> budget -= command.size());
    }
    read.then().accept(outcome);
    return true;
  }

  public boolean isAnyWaiting() {
    return readsDisk || !waiting.isEmpty();
  }
}
