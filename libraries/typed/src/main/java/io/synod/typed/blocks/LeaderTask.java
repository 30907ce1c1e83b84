package io.synod.typed.blocks;

import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs a task on the node that leads, and on no other: give one to {@link Node#addListener} of each
 * node. The task has its own thread, which is interrupted when the node no longer leads or stops,
 * and when the listener is removed. On one node, a task begins only after the previous one has
 * ended.
 *
 * <p>Another node may begin before this one notices that it no longer leads. If that does harm, let
 * the systems that the task changes refuse fencing tokens that are lower than one they have seen.
 * For commands to its own cluster, use {@link Node#asLeader}.
 */
public final class LeaderTask implements NodeListener {
  private final String name;
  private final Task task;
  /** Held while the task runs. */
  private final Object running = new Object();
  private final Optional<Duration> restartPause;
  private Consumer<Optional<String>> warning = text -> {};
  /** That of the present leadership; null without one. */
  private Thread thread;
  private CountDownLatch lost;

  /** What to do while the node leads. */
  @FunctionalInterface
  public interface Task {
    /**
     * Called each time the node gains leadership. Return soon after an interrupt. If this returns
     * earlier, its work under this leadership is done. If it throws, the exception goes to the
     * thread's handler, and the node's status warns until the leadership ends or the task is
     * {@linkplain LeaderTask#restartingAfter started again}.
     */
    void run(long fencingToken) throws InterruptedException;
  }

  /** {@code name} is the name of the thread. */
  public LeaderTask(String name, Task task) {
    this(name, task, Optional.empty());
  }

  private LeaderTask(String name, Task task, Optional<Duration> restartPause) {
    this.name = name;
    this.task = task;
    this.restartPause = restartPause;
  }

  /**
   * Returns a new listener, to be added instead of this one. Whenever the task throws while the
   * node leads, it is started again after that pause, with the same fencing token.
   *
   * @throws IllegalArgumentException if the pause is not positive
   */
  public LeaderTask restartingAfter(Duration pause) {
    if (pause.isNegative() || pause.isZero()) {
      throw new IllegalArgumentException("the pause must be positive, but is " + pause);
    }
    return new LeaderTask(name, task, Optional.of(pause));
  }

  @Override
  public synchronized void warnThrough(Consumer<Optional<String>> status) {
    warning = status;
  }

  @Override
  public synchronized void leadershipGained(long fencingToken) {
    leadershipLost(); // if this listener was added twice, nobody could end the first task later
    CountDownLatch end = new CountDownLatch(1);
    lost = end;
    thread = new Thread(() -> run(fencingToken, end), name);
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public synchronized void leadershipLost() {
    if (thread != null) {
      thread.interrupt();
      thread = null;
      lost.countDown();
      warning.accept(Optional.empty());
    }
  }

  private void run(long fencingToken, CountDownLatch end) {
    synchronized (running) {
      try {
        while (warnIfLeading(Optional.empty()) && fails(fencingToken) && restartPause.isPresent()) {
          if (end.await(TimeUnit.NANOSECONDS.convert(restartPause.get()), TimeUnit.NANOSECONDS)) {
            return;
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // the node no longer leads, and the thread ends
      }
    }
  }

  /** Runs the task once. Returns whether it has thrown although the node still leads. */
  private boolean fails(long fencingToken) {
    try {
      task.run(fencingToken);
      return false;
    } catch (Throwable e) { // user code may throw anything
      Thread.interrupted(); // an interrupt by the task itself must not end the pause
      boolean leads = warnIfLeading(Optional.of("the leader task '" + name + "' has thrown " + e
          + (restartPause.isPresent() ? ". It starts again after its pause"
              : ". It runs nowhere until the leader changes: use 'synod leader transfer' now, and"
                  + " LeaderTask.restartingAfter for the next time")));
      if (leads || !(e instanceof InterruptedException)) {
        Thread own = Thread.currentThread();
        own.getUncaughtExceptionHandler().uncaughtException(own, e);
      }
      return leads;
    }
  }

  /** Returns whether the leadership of the calling thread lasts. */
  private synchronized boolean warnIfLeading(Optional<String> text) {
    boolean leads = Thread.currentThread().equals(thread);
    if (leads) {
      warning.accept(text);
    }
    return leads;
  }
}
