package io.synod.runtime.node.loop;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.Transport;
import io.synod.callbacks.DeferredWakeUp;
import io.synod.callbacks.Watchdog;
import io.synod.security.SafeLog;
import io.synod.serving.LoopQueue;
import io.synod.serving.LoopTask;
import io.synod.serving.MessageSizes;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jctools.queues.atomic.MpscUnboundedAtomicArrayQueue;

/**
 * The loop that runs all algorithms of a node, and its queue, the only way for input. A turn
 * takes the tasks that have arrived (up to a limit), runs the timers that are due, delivers
 * messages of the node to itself, then passes the results to disk and network. The turns run one
 * after the other, on a thread of its own or on those of a {@link LoopPool}. While the loop is
 * busy, adding a task costs no system call.
 *
 * <p>Any exception on the loop ends it: nothing of that turn reaches disk, network or callers.
 */
public final class EventLoop implements LoopQueue, Watchdog.Work {
  /** The part of a turn besides its tasks. */
  public interface Turn {
    /** Called before the tasks. Returns whether {@link #end} must follow in any case. */
    default boolean begin() {
      return false;
    }

    /** Whether there is something to do although no task has arrived. */
    boolean pending();

    /**
     * Called after the tasks: runs what they caused, then passes results to disk, network and
     * callers.
     */
    void end() throws StorageException;

    /** Whether {@link #answer} may run on another thread. */
    default boolean answersAnywhere() {
      return false;
    }

    /**
     * The part of {@link #end} for the callers in this process. The result is run afterwards, while
     * the loop may go on.
     */
    default Runnable answer() {
      return () -> {};
    }
  }

  private static final SafeLog LOG = SafeLog.of(EventLoop.class);
  private static final int CHUNK = 1024;
  /** A host has thousands of queues, most of them empty. */
  private static final int POOLED_CHUNK = 32;
  private static final int TASKS_A_TURN = 1024;

  /**
   * Disk and network start on the first large commands while the loop copies the next ones. Without
   * this limit they would all pass each step together, and only one step would run at a time.
   */
  private static final long BYTES_A_TURN = 512 << 10;

  private static final long LONG_START_SECONDS = 40;

  private final MpscUnboundedAtomicArrayQueue<LoopTask> queue;
  private final AtomicLong queuedBytes = new AtomicLong();
  private final AtomicLong turns = new AtomicLong();
  private final AtomicLong dropped = new AtomicLong();
  private final DeferredWakeUp wakeUp = new DeferredWakeUp(this::unparkForTasks);
  private final LoopTimers timers;
  private final String name;
  private final LoopRunner runner;
  private final Object afterwards = new Object();
  /** Held in a turn, and by a thread that answers in place of the sleeping loop. */
  private final ReentrantLock inTurn = new ReentrantLock();
  /** The thread that answers in place of the sleeping loop; usually null. */
  private volatile Thread answering;
  /** What the answering thread has thrown. It ends the loop. Guarded by {@link #inTurn}. */
  private Throwable failedElsewhere;
  private volatile boolean stopping;
  private volatile boolean ended;
  private Turn turn;
  private Consumer<Optional<Throwable>> onEnd;

  /** With a thread of its own. */
  public EventLoop(String name, LoopTimers timers, long spinNanos) {
    this(name, timers, CHUNK, loop -> new OwnThread(loop, name, spinNanos));
  }

  /** With the threads of that pool. */
  public EventLoop(String name, LoopTimers timers, LoopPool pool) {
    this(name, timers, POOLED_CHUNK, pool::runner);
  }

  private EventLoop(
      String name, LoopTimers timers, int chunk, Function<EventLoop, LoopRunner> runners) {
    this.name = name;
    this.timers = timers;
    this.queue = new MpscUnboundedAtomicArrayQueue<>(chunk);
    this.runner = runners.apply(this);
  }

  /**
   * Starts the loop; {@code boot} is its first task.
   *
   * @param transport is not started yet; the loop polls it, if it allows that
   * @param whenEnded runs last on the thread, with the exception that ended it, if there was one
   */
  public void start(
      Turn turns, Transport transport, LoopTask boot, Consumer<Optional<Throwable>> whenEnded) {
    this.turn = turns;
    this.onEnd = whenEnded;
    queue.offer(() -> transport.poller().ifPresent(runner::pollWith));
    queue.offer(boot);
    runner.start();
  }

  /**
   * Adds a task without a limit: for results of the node's own threads, which are few and must not
   * be lost. May be called on any thread.
   */
  @Override
  public void post(LoopTask task) {
    queue.offer(task);
    if (task.isUrgent() || ended) {
      wake();
    }
  }

  @Override
  public boolean offer(LoopTask task, long limitBytes) {
    boolean added = offerQuietly(task, limitBytes);
    if (added) {
      wake();
    }
    return added;
  }

  /** The weight of the offered tasks that wait. */
  public long queuedBytes() {
    return queuedBytes.get();
  }

  /** As {@link #offer}, but the task may wait until {@link #wake}, which must follow. */
  public boolean offerQuietly(LoopTask task, long limitBytes) {
    int weight = task.weight();
    if (!LoopQueue.fits(queuedBytes.getAndAdd(weight), weight, limitBytes)) {
      queuedBytes.addAndGet(-weight);
      return false;
    }
    queue.offer(task);
    return true;
  }

  /**
   * Returns the receiver for the network. It adds each message as a task for {@code node}, and
   * drops it if more than {@code limitBytes} would then wait.
   */
  public Transport.PeerReceiver receiver(MessageHandler node, long limitBytes) {
    return new Transport.PeerReceiver() {
      @Override
      public void onMessage(NodeId from, Message message) {
        if (!offer(new Arrived(node, from, message, MessageSizes.of(message)), limitBytes)) {
          noteDrop(from);
        }
      }

      @Override
      public void onBytes(NodeId from) {
        onMessage(from, new LinkMessage.Arriving());
      }

      @Override
      public void onDown(NodeId peer) {
        post(() -> node.onDown(peer));
      }
    };
  }

  /** Logs the 1st, 2nd, 4th, 8th, … message, so that many messages do not cause many lines. */
  private void noteDrop(NodeId from) {
    long count = dropped.incrementAndGet();
    if (Long.bitCount(count) == 1) {
      LOG.warn("[{}] overloaded: dropped a message from {}; {} messages dropped so far",
          name, from, count);
    }
  }

  /**
   * Ends the loop after the current turn; queued tasks are abandoned. May be called on any thread.
   */
  public void stop() {
    stopping = true;
    unpark();
  }

  /** For callbacks that may add many tasks. */
  public DeferredWakeUp wakeUp() {
    return wakeUp;
  }

  private void unparkForTasks() {
    if (!queue.isEmpty()) {
      unpark();
    }
  }

  /** Whether the calling thread is the loop. */
  public boolean isCurrent() {
    Thread current = Thread.currentThread();
    return current.equals(runner.thread()) || current.equals(answering);
  }

  /** Whether the loop was told to end, or has ended. May be called on any thread. */
  public boolean isStopping() {
    return stopping || ended;
  }

  /** Whether no more tasks will run. The store and the network may still have to be closed. */
  public boolean hasEnded() {
    return ended;
  }

  /** The current stack trace of the loop. May be called on any thread. */
  public Watchdog.Stack where() {
    return new Watchdog.Stack(Objects.requireNonNullElse(working(), Thread.currentThread()));
  }

  private Thread working() {
    Thread other = answering;
    return other != null ? other : runner.thread();
  }

  @Override
  public Thread thread() {
    return runner.isIdle() || ended ? null : working();
  }

  @Override
  public long step() {
    return turns.get();
  }

  @Override
  public void stuck(long seconds, Watchdog.Stack where) {
    if (turns.get() <= 1 && seconds < LONG_START_SECONDS) {
      return; // the first turn reads the journal
    }
    LOG.warn("[{}] this node has been busy with one step for {} s and answers no requests until it"
        + " ends. If the stack trace shows files, check the disk", name, seconds, where);
  }

  /** Called after tasks were added, on the same thread. */
  public void wake() {
    if (!wakeUp.isDeferred()) {
      unpark();
    }
    if (ended) {
      abandonQueued();
    }
  }

  /** The fence puts the new task before the read of the flag; the loop uses the opposite order. */
  private void unpark() {
    VarHandle.fullFence();
    runner.wake();
  }

  /** Runs one turn. Returns false if the loop has ended instead. */
  boolean runTurn() {
    Optional<Throwable> failure = Optional.empty();
    try {
      if (turnUnlessStopping()) {
        forgetInterrupt();
        runner.afterTurn();
        return true;
      }
    } catch (Throwable e) {
      // A task that waits is cancelled by a stop.
      failure = stopping && e instanceof CancellationException ? Optional.empty() : Optional.of(e);
    }
    inTurn.lock(); // waits for a thread that answers
    try {
      ended = true;
    } finally {
      inTurn.unlock();
    }
    abandonQueued();
    onEnd.accept(failure);
    return false;
  }

  private boolean turnUnlessStopping() throws Throwable {
    inTurn.lock();
    try {
      if (failedElsewhere != null) {
        throw failedElsewhere;
      } else if (stopping) {
        return false;
      }
      turns.lazySet(turns.get() + 1);
      boolean begun = turn.begin();
      if (runTasks() + timers.fire() > 0 || begun || turn.pending()) {
        turn.end();
      }
      return true;
    } finally {
      inTurn.unlock();
    }
  }

  /**
   * If the loop sleeps, runs the task on the calling thread and answers the callers, who so need
   * not wait for the loop to wake. The rest of the turn follows on the loop.
   *
   * @param isPossible decides whether the task runs; it may read the state of the loop
   * @return false if the task has not run
   */
  boolean tryToAnswer(BooleanSupplier isPossible, LoopTask task) {
    if (!inTurn.tryLock()) {
      return false;
    }
    Runnable wakeCallers = () -> {};
    try {
      if (!runner.isIdle() || isStopping() || failedElsewhere != null || !turn.answersAnywhere()
          || !isPossible.getAsBoolean()) {
        return false;
      }
      answering = Thread.currentThread();
      task.run();
      wakeCallers = turn.answer();
    } catch (Throwable e) {
      failedElsewhere = e;
    } finally {
      answering = null;
      inTurn.unlock();
    }
    wakeCallers.run();
    post(() -> {}); // the rest of the turn; the sleeping loop has not seen new timers either
    return true;
  }

  LoopTimers timers() {
    return timers;
  }

  private int runTasks() throws StorageException {
    int done = 0;
    long bytes = 0;
    for (; done < TASKS_A_TURN && bytes < BYTES_A_TURN; done++) {
      LoopTask task = queue.relaxedPoll();
      if (task == null) {
        break;
      }
      bytes += task.weight();
      task.run();
    }
    if (bytes > 0) {
      queuedBytes.addAndGet(-bytes);
    }
    return done;
  }

  /**
   * Only code of the user that runs on this thread interrupts it. The interrupt would close the
   * files that the thread uses next, and would prevent it from sleeping.
   */
  public static void forgetInterrupt() {
    if (Thread.interrupted()) {
      LOG.debug("code of the user interrupted the loop; this has no effect");
    }
  }

  /** Whether more tasks wait than one turn takes. May be called on any thread. */
  boolean isBehind() {
    return queue.size() > TASKS_A_TURN;
  }

  public boolean hasTasks() {
    return !queue.isEmpty();
  }

  boolean hasWork() {
    return hasTasks() || turn.pending() || stopping;
  }

  /** How long the loop may sleep if no task arrives. */
  long sleepNanos() {
    return wakeUp.limit(timers.untilNext());
  }

  /**
   * The ended loop takes no more tasks, so threads that add one too late take turns to empty the
   * queue.
   */
  private void abandonQueued() {
    for (LoopTask task = nextAbandoned(); task != null; task = nextAbandoned()) {
      task.abandoned(); // may run a callback, so no lock is held
    }
  }

  private LoopTask nextAbandoned() {
    synchronized (afterwards) {
      return queue.poll();
    }
  }

  private record Arrived(MessageHandler node, NodeId from, Message message, int weight)
      implements LoopTask {
    @Override
    public void run() {
      node.onMessage(from, message);
    }
  }
}
