package io.synod.replication.machine;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Timers;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import io.synod.replication.limits.ReplicationSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The calls that wait for the state machine, in two queues. Those of the <em>apply queue</em> need
 * the state at their position in the log. Those of the <em>query queue</em> take the state after
 * any instance, and so do not wait for a backlog. Each queue keeps its order. Loop thread only.
 *
 * <p>The runner gets the calls one {@link Slice} at a time. A slice begins with the queries, unless
 * these have used up the whole slice before it. So neither queue starves the other.
 */
public final class MachineCalls {
  /** A slice takes up to so many calls of each queue. */
  private static final int SLICE_CALLS = 128;
  /** A backlog of this size is worth waking the state machine, also if nobody waits for it. */
  private static final int COLLECTED_BYTES = 16 << 10;
  private static final long WATCH_NANOS = Durations.REPORT;

  private final Clock clock;
  private final Timers timers;
  private final MachineRunner runner;
  private final long timeoutNanos;
  private final ArrayDeque<Call> queryQueue = new ArrayDeque<>(2);
  private final ArrayDeque<Call> applyQueue = new ArrayDeque<>(2);
  private final List<Runnable> betweenSlices = new ArrayList<>();
  private final BacklogAge age = new BacklogAge();
  private final MachineRunner.Work work = new Work();
  private Stage stage = Stopped.IDLE;
  private Access access = Access.OPEN;
  private boolean isStarting;
  private boolean isWatching;
  private boolean isLogStarved;
  private boolean isLogAwaited = true;
  /** Whether the end of the present slice is worth waking the loop. */
  private boolean isSliceAwaited;
  /** The queries that {@link Call#precedesLog} and have not ended. */
  private int precedingLog;
  /** The sum of {@link Call#bytes} over the calls of the apply queue that have not ended. */
  private long logBytes;
  private long workedNanos;
  /** Only the machine's thread writes it. Others read it for texts, so it may be stale. */
  private Call running;
  private final Consumer<Call> showRunning = call -> running = call;

  private sealed interface Stage {}

  /** No slice runs. Unless both queues are empty, one is requested or held back. */
  private enum Stopped implements Stage { IDLE, REQUESTED, HELD }

  /** Whether the state machine may be called. Otherwise the node goes on as with a slow one. */
  private enum Access { NOT_YET, OPEN, CLOSED }

  private record Running(Slice slice, long sinceNanos) implements Stage {}

  public MachineCalls(NodeContext context, MachineRunner runner) {
    this.clock = context.clock();
    this.timers = context.timers();
    this.runner = runner;
    this.timeoutNanos = context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
  }

  public boolean overrides(MachineRunner.Hook hook) {
    return runner.overrides(hook);
  }

  /** Adds a call to the query queue. */
  public void ask(Call call) {
    call.queuedNanos = clock.nanos();
    precedingLog += call.precedesLog() ? 1 : 0;
    queryQueue.add(call);
    start();
  }

  /** Adds a call to the apply queue. It cannot have a deadline. */
  public void append(Call call) {
    Invariant.check(call.deadline().isEmpty(), "%s of the log has the deadline %s", call,
        call.deadline());
    call.isOfLog = true;
    logBytes += call.bytes();
    applyQueue.add(call);
    start();
  }

  /** The deadline of a request that begins now. */
  public long requestDeadline() {
    return clock.nanos() + timeoutNanos;
  }

  /** Whether the loop may read what the machine's thread owns. */
  public boolean isBetweenSlices() {
    return stage instanceof Stopped;
  }

  /** Runs the task as soon as {@link #isBetweenSlices}. */
  public void betweenSlices(Runnable task) {
    if (isBetweenSlices()) {
      task.run();
    } else {
      betweenSlices.add(task);
      isSliceAwaited = true;
    }
  }

  /** Whether no call runs or waits. */
  public boolean isIdle() {
    return stage == Stopped.IDLE;
  }

  /** Makes no call before {@link #open}. Call it before the first turn ends. */
  public void postpone() {
    access = Access.NOT_YET;
  }

  public void open() {
    if (access == Access.NOT_YET) {
      access = Access.OPEN;
      stage = stage == Stopped.HELD ? Stopped.IDLE : stage;
      start();
    }
  }

  /** Makes no further call. {@code then} runs when the last one has returned. */
  public void close(Runnable then) {
    access = Access.CLOSED;
    betweenSlices(then);
  }

  /** Whether the state machine gets no calls on purpose. */
  public boolean isHeld() {
    return access != Access.OPEN;
  }

  /** Blocks the loop for one slice. */
  public void await() {
    if (stage == Stopped.HELD) {
      throw new IllegalStateException("the broadcast cannot go on while " + describeLag());
    }
    runner.await();
  }

  /**
   * Called in each turn. If nobody waits for the log, as at most followers, its results do not wake
   * the loop; the next turn takes them.
   */
  public void logIsAwaited(boolean now) {
    isLogAwaited = now;
    isSliceAwaited |= now;
  }

  /** Loops instead of recursing, because a runner may end a slice before it returns. */
  private void start() {
    isSliceAwaited = true;
    if (isStarting) {
      return;
    }
    isStarting = true;
    try {
      while (isIdle() && isAnyQueued()) {
        stage = isHeld() ? Stopped.HELD : Stopped.REQUESTED;
        if (stage == Stopped.REQUESTED) {
          runner.start(work);
        }
      }
    } finally {
      isStarting = false;
    }
    watch();
  }

  private boolean isAnyQueued() {
    return !queryQueue.isEmpty() || !applyQueue.isEmpty();
  }

  /** Uses an exact timer, because a quiescent group has no rounds. */
  private void watch() {
    if (!isWatching && !isIdle()) {
      isWatching = true;
      TimerKind.DEADLINE.after(timers, WATCH_NANOS, () -> {
        isWatching = false;
        expireDeadlines(clock.nanos());
        watch();
      });
    }
  }

  private void expireDeadlines(long now) {
    List<Call> late = new ArrayList<>();
    if (stage instanceof Running present) {
      IntStream.range(0, present.slice().size()).mapToObj(present.slice()::get)
          .filter(call -> call.isLate(now)).forEach(late::add);
    }
    queryQueue.removeIf(call -> call.isLate(now) && late.add(call));
    String why = late.isEmpty() ? "" : describeLag();
    for (Call call : late) {
      call.isOverdue = true;
      call.overdue(why);
    }
  }

  /** The log is decided up to {@code upTo}, also if its values have not been added yet. */
  public void decided(InstanceId upTo) {
    if (age.decided().before(upTo)) {
      age.decided(upTo, clock.nanos());
    }
  }

  public void applied(InstanceId upTo) {
    age.applied(upTo);
  }

  /** The time of all calls that have ended. */
  public long workedNanos() {
    return workedNanos;
  }

  /** The memory of the apply queue. */
  public long logBytes() {
    return logBytes;
  }

  /** For how long the oldest decision or query has waited; 0 if there is none. */
  public long lagNanos() {
    long now = clock.nanos();
    long oldest = Math.max(
        age.nanos(now), stage instanceof Running present ? now - present.sinceNanos() : 0);
    if (isHeld()) { // so that a leader hands over without waiting for a backlog
      oldest = Math.max(oldest, MachineReports.LAG_NANOS);
    }
    return queryQueue.isEmpty() ? oldest : Math.max(oldest, now - queryQueue.peek().queuedNanos);
  }

  /** The method of the user that runs now. Any thread. */
  public Optional<String> running() {
    return Optional.ofNullable(running).map(Call::name).filter(name -> !name.isEmpty());
  }

  /** Says that the state machine is the cause of a delay. */
  public String describeLag() {
    return "the state machine of this node " + switch (access) {
      case NOT_YET -> "waits until the application lets it start";
      case CLOSED -> "is closed, because a new replica at this host replaces it";
      case OPEN -> "is " + Duration.ofNanos(lagNanos()).toMillis() + " ms behind"
          + running().map(name -> ", and is in " + name).orElse("");
    };
  }

  private final class Work implements MachineRunner.Work {
    /** Empty except in {@link #begin}. */
    private final List<Call> taken = new ArrayList<>(2);

    @Override
    public Slice begin() {
      Invariant.check(stage == Stopped.REQUESTED, "a slice begins at %s with %s", stage, running);
      isSliceAwaited = isLogAwaited;
      if (isLogStarved && precedingLog == 0) {
        take(applyQueue);
        take(queryQueue);
      } else {
        take(queryQueue);
        if (precedingLog == 0 || queryQueue.isEmpty()) {
          take(applyQueue);
        }
      }
      isSliceAwaited |= isAnyQueued();
      Slice slice = new Slice(taken, showRunning);
      taken.clear();
      stage = new Running(slice, clock.nanos());
      return slice;
    }

    private void take(ArrayDeque<Call> queue) {
      for (int left = Math.min(queue.size(), isHeld() ? 0 : SLICE_CALLS); left > 0; left--) {
        Call call = queue.remove();
        if (call.begin()) {
          taken.add(call);
          isSliceAwaited |= call.isAwaited();
        }
      }
    }

    @Override
    public boolean isAwaited() {
      return isSliceAwaited;
    }

    @Override
    public boolean mayCollect() {
      return !isLogAwaited && queryQueue.isEmpty() && logBytes < COLLECTED_BYTES
          && applyQueue.stream().noneMatch(Call::isAwaited);
    }

    @Override
    public boolean isRoutine() {
      return betweenSlices.isEmpty() && stage instanceof Running present
          && present.slice().isRoutine();
    }

    @Override
    public void end(Slice.Result result) {
      Throwable failure = result.failure().orElse(null);
      if (failure instanceof Error error) {
        throw error;
      } else if (failure instanceof RuntimeException exception) {
        throw exception;
      }
      Slice calls = ((Running) stage).slice();
      isLogStarved = false;
      for (int i = calls.size() - 1; i >= result.made(); i--) {
        putBack(calls.get(i));
      }
      for (int i = 0; i < result.made(); i++) {
        finish(calls.get(i));
      }
      stage = Stopped.REQUESTED; // the tasks may add calls, which must not start a slice yet
      for (int i = 0; i < betweenSlices.size(); i++) {
        betweenSlices.get(i).run();
      }
      betweenSlices.clear();
      checkCounters();
      stage = Stopped.IDLE;
      start();
    }

    private void putBack(Call call) {
      isLogStarved |= call.isOfLog;
      if (!call.isOverdue) {
        (call.isOfLog ? applyQueue : queryQueue).addFirst(call);
      }
    }

    private void finish(Call call) {
      workedNanos += call.usedNanos;
      isLogStarved &= !call.isOfLog;
      logBytes -= call.isOfLog ? call.bytes() : 0;
      precedingLog -= call.precedesLog() ? 1 : 0;
      if (!call.isOverdue) {
        call.end(call.usedNanos);
      }
    }

    private void checkCounters() {
      if (logBytes < 0 || applyQueue.isEmpty() && logBytes > 0) {
        throw Invariant.broken("%s calls in the apply queue have %s bytes",
            applyQueue.size(), logBytes);
      } else if (precedingLog < 0 || precedingLog > queryQueue.size()) {
        throw Invariant.broken("%s of %s queries precede the log", precedingLog, queryQueue.size());
      }
    }
  }
}
