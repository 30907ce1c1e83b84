package io.synod.runtime.node.loop;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.Poller;
import io.synod.api.transport.Transport;
import io.synod.callbacks.DeferredWakeUp;
import io.synod.callbacks.Watchdog;
import io.synod.security.SafeLog;
import java.lang.invoke.VarHandle;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jctools.queues.atomic.MpscUnboundedAtomicArrayQueue;

/**
 * The thread that runs all algorithms of a node, and its queue, the only way for input. A turn
 * takes the tasks that have arrived (up to a limit), runs the timers that are due, delivers
 * messages of the node to itself, then passes the results to disk and network. Between two turns
 * the loop polls the network, if the transport allows that, and sleeps if there is nothing to do.
 * While the loop is busy, adding a task costs no system call.
 *
 * <p>Any exception on the loop ends it: nothing of that turn reaches disk, network or callers.
 *
 * <p>The thread is a daemon, because code of the user may block it forever. {@code Shutdown} keeps
 * the process running while the node runs.
 */
public final class EventLoop implements Watchdog.Work {
  /** The part of a turn besides its tasks. */
  public interface Turn {
    /** Whether there is something to do although no task has arrived. */
    boolean pending();

    /**
     * Called after the tasks: runs what they caused, then passes results to disk, network and
     * callers.
     */
    void end() throws StorageException;

    /** What the loop does now, as a sentence for its log; may be empty. Called on any thread. */
    default String current() {
      return "";
    }
  }

  private static final SafeLog LOG = SafeLog.of(EventLoop.class);
  private static final int CHUNK = 1024;
  private static final int TASKS_A_TURN = 1024;

  /**
   * Disk and network start on the first large commands while the loop copies the next ones. Without
   * this limit they would all pass each step together, and only one step would run at a time.
   */
  private static final long BYTES_A_TURN = 512 << 10;

  private static final long LONG_START_SECONDS = 40;

  private final MpscUnboundedAtomicArrayQueue<LoopTask> queue =
      new MpscUnboundedAtomicArrayQueue<>(CHUNK);
  private final AtomicLong queuedBytes = new AtomicLong();
  private final AtomicBoolean parked = new AtomicBoolean();
  private final AtomicLong turns = new AtomicLong();
  private final AtomicLong dropped = new AtomicLong();
  private final DeferredWakeUp wakeUp = new DeferredWakeUp(this::unparkForTasks);
  private final LoopTimers timers;
  private final long spinNanos;
  private final Thread thread;
  private final Object afterwards = new Object();
  private volatile boolean stopping;
  private volatile boolean ended;
  private volatile Poller poller = new Parking();
  private Turn turn;
  private Consumer<Optional<Throwable>> onEnd;

  public EventLoop(String name, LoopTimers timers, long spinNanos) {
    this.timers = timers;
    this.spinNanos = spinNanos;
    this.thread = new Thread(this::run, name);
    thread.setDaemon(true);
  }

  /**
   * Starts the thread; {@code boot} is its first task.
   *
   * @param transport is not started yet; the loop polls it, if it allows that
   * @param whenEnded runs last on the thread, with the exception that ended it, if there was one
   */
  public void start(
      Turn turns, Transport transport, LoopTask boot, Consumer<Optional<Throwable>> whenEnded) {
    this.turn = turns;
    this.onEnd = whenEnded;
    queue.offer(() -> transport.poller().ifPresent(its -> poller = its));
    queue.offer(boot);
    thread.start();
  }

  /**
   * Adds a task without a limit: for results of the node's own threads, which are few and must not
   * be lost. May be called on any thread.
   */
  public void post(LoopTask task) {
    queue.offer(task);
    wake();
  }

  /**
   * Adds a task unless more than {@code limitBytes} would then wait. May be called on any thread. A
   * task counts for half of the limit at most: a larger one, such as a promise with many votes, is
   * taken while little else waits. Otherwise it would be refused each time it is sent again.
   */
  public boolean offer(LoopTask task, long limitBytes) {
    boolean added = offerQuietly(task, limitBytes);
    if (added) {
      wake();
    }
    return added;
  }

  /** As {@link #offer}, but the task may wait until {@link #wake}, which must follow. */
  public boolean offerQuietly(LoopTask task, long limitBytes) {
    int weight = task.weight();
    if (queuedBytes.getAndAdd(weight) + Math.min(weight, limitBytes / 2) > limitBytes) {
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
          thread.getName(), from, count);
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
    return Thread.currentThread().equals(thread);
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
    return new Watchdog.Stack(thread);
  }

  @Override
  public Thread thread() {
    return parked.get() || ended ? null : thread;
  }

  @Override
  public long step() {
    return turns.get();
  }

  @Override
  public void stuck(long seconds, Watchdog.Stack where) {
    if (turns.get() <= 1 && seconds < LONG_START_SECONDS) {
      return; // the first turn reads the snapshot and the journal
    }
    LOG.warn("[{}] this node has been busy with one step for {} s and answers no requests until it"
        + " ends. {}If the stack trace shows your state machine, that call takes too long: see"
        + " docs/user-code.md. If it shows files, check the disk",
        thread.getName(), seconds, turn.current(), where);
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
    if (parked.get() && parked.compareAndSet(true, false)) {
      poller.wakeUp();
    }
  }

  private void run() {
    Optional<Throwable> failure = Optional.empty();
    try {
      while (!stopping) {
        turn();
        awaitWork();
      }
    } catch (Throwable e) {
      failure = Optional.of(e);
    }
    ended = true;
    abandonQueued();
    onEnd.accept(failure);
  }

  private void turn() throws StorageException {
    turns.lazySet(turns.get() + 1);
    if (runTasks() + timers.fire() > 0 || turn.pending()) {
      turn.end();
    }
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

  private void awaitWork() {
    forgetInterrupt();
    if (spinNanos > 0 && spinFindsWork()) {
      return;
    }
    parked.set(true);
    VarHandle.fullFence();
    poller.poll(hasWork() ? 0 : wakeUp.limit(timers.untilNext()));
    parked.set(false);
  }

  private boolean hasWork() {
    return !queue.isEmpty() || turn.pending() || stopping;
  }

  private boolean spinFindsWork() {
    long start = System.nanoTime();
    do {
      poller.poll(0);
      if (hasWork() || timers.untilNext() == 0) {
        return true;
      }
      Thread.onSpinWait();
    } while (System.nanoTime() - start <= spinNanos);
    return false;
  }

  /**
   * The ended loop takes no more tasks, so threads that add one too late take turns to empty the
   * queue.
   */
  private void abandonQueued() {
    synchronized (afterwards) {
      for (LoopTask task = queue.poll(); task != null; task = queue.poll()) {
        task.abandoned();
      }
    }
  }

  /** Waits without a network. */
  private final class Parking implements Poller {
    @Override
    public void poll(long waitNanos) {
      LockSupport.parkNanos(this, waitNanos);
    }

    @Override
    public void wakeUp() {
      LockSupport.unpark(thread);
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
