package io.synod.replication.machine;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Timers;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import io.synod.replication.limits.ReplicationSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The calls that wait for the state machine, in two queues. Those of the <em>log</em> need the
 * state at their position. <em>Questions</em> take the state after any instance, and so do not wait
 * for a backlog. Each queue keeps its order. Loop thread only.
 *
 * <p>The runner gets the calls in slices. While one runs, the machine's thread owns the state
 * machine, the {@code Applier} and the sessions; between two slices, the loop may read the latter.
 */
public final class MachineCalls {
  /** Results wait for the end of their slice. */
  private static final long SLICE_NANOS = Duration.ofMillis(2).toNanos();
  private static final int SLICE_RESULT_BYTES = 64 << 10;
  private static final int SLICE_CALLS = 128;
  private static final long WATCH_NANOS = Durations.REPORT;

  private final Clock clock;
  private final Timers timers;
  private final MachineRunner runner;
  private final long timeoutNanos;
  private final ArrayDeque<Call> questions = new ArrayDeque<>(2);
  private final ArrayDeque<Call> log = new ArrayDeque<>(2);
  private final List<Runnable> betweenSlices = new ArrayList<>();
  private final BacklogAge age = new BacklogAge();
  private final Slice slice = new Slice();
  private Stage stage = Stage.IDLE;
  private boolean isStarting;
  private boolean isWatching;
  /** The questions that no call of the log may overtake. */
  private int preceding;
  private boolean isLogAwaited = true;
  private long logBytes;
  private long workedNanos;

  /** Code of the user, for the machine's thread. */
  public interface Code<T> {
    T call() throws IOException;
  }

  private enum Stage { IDLE, REQUESTED, RUNNING }

  public MachineCalls(NodeContext context, MachineRunner runner) {
    this.clock = context.clock();
    this.timers = context.timers();
    this.runner = runner;
    this.timeoutNanos = context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
  }

  public boolean overrides(MachineRunner.Hook hook) {
    return runner.overrides(hook);
  }

  /** Adds a question. */
  public void ask(Call call) {
    call.queuedNanos = clock.nanos();
    questions.add(call);
    start();
  }

  /** Adds a question without a deadline. An exception of {@code code} stops the node. */
  public <T> void ask(String name, Supplier<T> code, Consumer<T> then) {
    ask(new Asked<>(name, code, then));
  }

  /** The same for one that prepares the state, so that the log must wait for it. */
  public <T> void askFirst(String name, Supplier<T> code, Consumer<T> then) {
    preceding++;
    ask(name, code, result -> {
      preceding--;
      then.accept(result);
    });
  }

  /** Adds a question for a caller, who gets an exception or the request time-out. */
  public <T> void request(
      String name, Code<T> code, Consumer<T> then, Consumer<Throwable> failed) {
    OptionalLong deadline = OptionalLong.of(clock.nanos() + timeoutNanos);
    ask(new Asked<Runnable>(name, () -> attempt(code, then, failed), Runnable::run) {
      @Override
      protected OptionalLong deadline() {
        return deadline;
      }

      @Override
      protected void overdue(String why) {
        failed.accept(new MachineBusyException(name + " got no answer in time: " + why));
      }
    });
  }

  /** Adds a question without a deadline, whose exception the node outlasts. */
  public <T> void tryTo(
      String name, Code<T> code, Consumer<T> then, Consumer<Throwable> failed) {
    ask(name, () -> attempt(code, then, failed), Runnable::run);
  }

  /** The same after all of the log that has been added. */
  public <T> void tryAfterLog(
      String name, Code<T> code, Consumer<T> then, Consumer<Throwable> failed) {
    append(new Asked<Runnable>(name, () -> attempt(code, then, failed), Runnable::run));
  }

  private static <T> Runnable attempt(
      Code<T> code, Consumer<T> then, Consumer<Throwable> failed) {
    try {
      T result = code.call();
      return () -> then.accept(result);
    } catch (Throwable e) { // user code may throw anything
      return () -> failed.accept(e);
    }
  }

  /** Adds a call to the log. */
  public void append(Call call) {
    log.add(call);
    logBytes += call.bytes();
    start();
  }

  /** Runs {@code then} when the log that has been added is applied. */
  public void afterLog(Runnable then) {
    append(new Asked<>("", () -> then, Runnable::run));
  }

  /** Whether the loop may read what the machine's thread owns. */
  public boolean isBetweenSlices() {
    return stage != Stage.RUNNING;
  }

  /** Runs the task as soon as {@link #isBetweenSlices}. */
  public void betweenSlices(Runnable task) {
    if (isBetweenSlices()) {
      task.run();
    } else {
      betweenSlices.add(task);
      slice.awaited();
    }
  }

  /** Whether no call runs or waits. */
  public boolean isIdle() {
    return stage == Stage.IDLE;
  }

  /** Blocks the loop for one slice. */
  public void await() {
    runner.await();
  }

  /**
   * Called in each turn. If nobody waits for the log, as at most followers, its results do not wake
   * the loop; the next turn takes them.
   */
  public void logIsAwaited(boolean now) {
    isLogAwaited = now;
    if (now) {
      slice.awaited();
    }
  }

  /** A loop, because a runner may end the work before it returns. */
  private void start() {
    slice.awaited();
    if (isStarting) {
      return;
    }
    isStarting = true;
    try {
      while (isIdle() && !(questions.isEmpty() && log.isEmpty())) {
        stage = Stage.REQUESTED;
        runner.start(slice);
      }
    } finally {
      isStarting = false;
    }
    watch();
  }

  /** With an exact timer, because a group that sleeps has no rounds. */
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

  /** The log is decided up to there, also if its values have not been added yet. */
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

  /** The memory of the log that waits. */
  public long logBytes() {
    return logBytes;
  }

  /** For how long the oldest decision or question has waited; 0 if there is none. */
  public long lagNanos() {
    long now = clock.nanos();
    long oldest = Math.max(age.nanos(now), stage == Stage.RUNNING ? now - slice.beganNanos : 0);
    return questions.isEmpty() ? oldest : Math.max(oldest, now - questions.peek().queuedNanos);
  }

  /** The method of the user that runs now. Any thread. */
  public Optional<String> running() {
    return Optional.ofNullable(slice.current).map(Call::name).filter(name -> !name.isEmpty());
  }

  /** Says that the state machine is the cause of a delay. */
  public String describeLag() {
    return "the state machine of this node is " + Duration.ofNanos(lagNanos()).toMillis()
        + " ms behind" + running().map(name -> ", and is in " + name).orElse("");
  }

  private void expireDeadlines(long now) {
    List<Call> late = new ArrayList<>();
    slice.calls.stream().filter(call -> isLate(call, now)).forEach(late::add);
    questions.removeIf(call -> isLate(call, now) && late.add(call));
    String why = late.isEmpty() ? "" : describeLag();
    for (Call call : late) {
      call.isOverdue = true;
      call.overdue(why);
    }
  }

  private static boolean isLate(Call call, long now) {
    return !call.isOverdue && call.deadline().isPresent() && call.deadline().getAsLong() - now <= 0;
  }

  private final class Slice implements MachineRunner.Work {
    private final List<Call> calls = new ArrayList<>();
    /** The calls of the log are at these indexes, without the second. */
    private int logFrom;
    private int logTo;
    /** The last slice has not reached the log. */
    private boolean isLogFirst;
    private long beganNanos;
    private int done;
    /** Other threads read it only for texts, so it may be stale. */
    private Call current;
    /** After {@link #begin}, both sides only set it. */
    private boolean isAwaited;
    private RuntimeException exception;
    private Error error;

    @Override
    public void begin() {
      stage = Stage.RUNNING;
      beganNanos = clock.nanos();
      isAwaited = isLogAwaited;
      isLogFirst &= preceding == 0;
      if (!isLogFirst) {
        take(questions);
      }
      logFrom = calls.size();
      if (preceding == 0 || questions.isEmpty()) {
        take(log);
      }
      logTo = calls.size();
      if (isLogFirst) {
        take(questions);
      }
      if (!log.isEmpty() || !questions.isEmpty()) {
        awaited();
      }
    }

    void awaited() {
      isAwaited = true;
    }

    @Override
    public boolean isAwaited() {
      return isAwaited;
    }

    private void take(ArrayDeque<Call> queue) {
      for (int left = Math.min(queue.size(), SLICE_CALLS); left > 0; left--) {
        Call call = queue.remove();
        if (call.begin()) {
          calls.add(call);
          if (call.isAwaited()) {
            awaited();
          }
        }
      }
    }

    @Override
    public void run(LongSupplier nanos, BooleanSupplier isStopping) {
      long began = nanos.getAsLong();
      long last = began;
      long bytes = 0;
      try {
        while (done < calls.size() && last - began < SLICE_NANOS && bytes < SLICE_RESULT_BYTES
            && !isStopping.getAsBoolean()) {
          Call call = calls.get(done);
          current = call;
          call.run();
          call.nanos = nanos.getAsLong() - last;
          last += call.nanos;
          bytes += call.resultBytes();
          done++;
        }
      } catch (RuntimeException e) {
        exception = e;
      } catch (Error e) {
        error = e;
      }
      current = null;
      if (done < calls.size()) {
        awaited();
      }
    }

    @Override
    public void end() {
      if (exception != null) {
        throw exception;
      } else if (error != null) {
        throw error;
      }
      putBack();
      for (int i = 0; i < done; i++) {
        Call call = calls.get(i);
        workedNanos += call.nanos;
        logBytes -= isOfLog(i) ? call.bytes() : 0;
        if (!call.isOverdue) {
          call.end(call.nanos);
        }
      }
      calls.clear();
      done = 0;
      stage = Stage.REQUESTED; // the tasks may add calls
      for (int i = 0; i < betweenSlices.size(); i++) {
        betweenSlices.get(i).run();
      }
      betweenSlices.clear();
      stage = Stage.IDLE;
      start();
    }

    private void putBack() {
      isLogFirst = logFrom < logTo && done <= logFrom;
      for (int i = calls.size() - 1; i >= done; i--) {
        Call call = calls.remove(i);
        if (!call.isOverdue) {
          (isOfLog(i) ? log : questions).addFirst(call);
        }
      }
    }

    private boolean isOfLog(int index) {
      return index >= logFrom && index < logTo;
    }
  }

  private static class Asked<T> extends Call {
    private final String name;
    private final Supplier<T> code;
    private final Consumer<T> then;
    private T result;

    Asked(String name, Supplier<T> code, Consumer<T> then) {
      this.name = name;
      this.code = code;
      this.then = then;
    }

    @Override
    protected String name() {
      return name;
    }

    @Override
    protected void run() {
      result = code.get();
    }

    @Override
    protected void end(long usedNanos) {
      then.accept(result);
    }
  }
}
