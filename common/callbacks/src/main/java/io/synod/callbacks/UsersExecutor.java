package io.synod.callbacks;

import io.synod.security.SafeLog;
import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives tasks to the user's executor, and makes sure that each one runs. An executor may refuse a
 * task, or drop it without a word, as {@code DiscardPolicy} and {@code shutdownNow} do. Tasks that
 * it will certainly not run go to another executor. A slow executor looks like one that has dropped
 * a task, and must keep its tasks; so in case of doubt it gets the task once more.
 */
final class UsersExecutor {
  private static final SafeLog LOG = SafeLog.of(CallbackExecutor.class);

  private final String owner;
  private final Executor users;
  private final Optional<ExecutorService> lifecycle;
  private final Executor fallback;
  /** The tasks that have not started, by the number of their latest offer. */
  private final ConcurrentNavigableMap<Long, Waiting> waiting = new ConcurrentSkipListMap<>();
  private final AtomicLong offers = new AtomicLong();
  private final AtomicLong latestStarted = new AtomicLong();
  private final AtomicLong refusals = new AtomicLong();
  /** The number of the last offer before the previous check. Watchdog's thread only. */
  private long checkedUpTo;
  /** The checks in a row that have found a task waiting. Watchdog's thread only. */
  private long stalledChecks;

  /** A task that takes effect once, however often it is run. */
  interface Task extends Runnable {
    boolean hasStarted();
  }

  /** The garbage collector clears {@code offer} if the executor has forgotten it. */
  private record Waiting(Task task, WeakReference<Runnable> offer) {}

  /** {@code owner} is the name in log messages. */
  UsersExecutor(String owner, Executor users, Executor fallback) {
    this.owner = owner;
    this.users = users;
    this.lifecycle = lifecycleOf(users);
    this.fallback = fallback;
  }

  /** The managed executors of Jakarta EE throw if they are asked whether they are shut down. */
  private static Optional<ExecutorService> lifecycleOf(Executor users) {
    if (!(users instanceof ExecutorService service)) {
      return Optional.empty();
    }
    try {
      service.isShutdown();
      service.isTerminated();
      return Optional.of(service);
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }

  /** May be called on any thread; does not throw. */
  void execute(Task task) {
    if (lifecycle.filter(ExecutorService::isShutdown).isPresent()) {
      refused(task, "it is shut down");
      return;
    }
    long number = offers.incrementAndGet();
    Runnable offer = () -> {
      waiting.remove(number);
      latestStarted.accumulateAndGet(number, Math::max);
      task.run();
    };
    waiting.put(number, new Waiting(task, new WeakReference<>(offer)));
    try {
      users.execute(offer);
    } catch (Throwable e) { // the user's executor may throw anything
      waiting.remove(number);
      refused(task, e.toString());
    }
  }

  /** Logs the 1st, 2nd, 4th, 8th, … refusal, because an executor may refuse for a long time. */
  private void refused(Task task, String why) {
    if (task.hasStarted()) {
      return;
    }
    if (Long.bitCount(refusals.incrementAndGet()) == 1) {
      LOG.warn("the executor that was given to {} did not accept callbacks, {} times so far ({});"
          + " another thread runs them. Shut the executor down only after the node or client is"
          + " closed", owner, refusals.get(), why);
    }
    fallback.execute(task);
  }

  /**
   * Looks for dropped tasks among those that waited at the previous call already. Called regularly
   * on the watchdog's thread; returns whether tasks wait.
   */
  boolean check() {
    ConcurrentNavigableMap<Long, Waiting> late = waiting.headMap(checkedUpTo, true);
    checkedUpTo = offers.get();
    stalledChecks = late.isEmpty() ? 0 : stalledChecks + 1;
    boolean ended = lifecycle.filter(ExecutorService::isTerminated).isPresent();
    late.forEach((number, each) -> {
      if (ended || each.offer().refersTo(null)) {
        late.remove(number);
        refused(each.task(), "it has dropped them");
      } else if (number < latestStarted.get()) {
        late.remove(number);
        offerAgain(each.task());
      }
    });
    if (Long.bitCount(stalledChecks) == 1 && !late.isEmpty()) {
      fallback.execute(this::probe);
    }
    return !waiting.isEmpty();
  }

  /** The executor may run the task on the calling thread, which must not be the watchdog's. */
  private void offerAgain(Task task) {
    fallback.execute(() -> execute(task));
  }

  /** If the executor runs this empty task before earlier ones, it has probably dropped those. */
  private void probe() {
    long number = offers.incrementAndGet();
    try {
      users.execute(() -> latestStarted.accumulateAndGet(number, Math::max));
    } catch (Throwable e) { // its queue may be full of the tasks that wait
      LOG.debug("the executor that was given to {} refuses an empty task", owner, e);
    }
  }
}
