package io.synod.runtime.node.loop;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;

/**
 * The one thread that makes all calls of a node's state machine. It is a daemon, because such a
 * call may never return. It begins with its first task.
 */
public final class MachineThread implements Executor, AutoCloseable {
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Thread thread;
  private boolean isStarted;
  private volatile boolean closed;

  public MachineThread(String name) {
    thread = new Thread(this::run, name);
    thread.setDaemon(true);
  }

  public Thread thread() {
    return thread;
  }

  /** One caller at a time. */
  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (!isStarted) {
      isStarted = true;
      thread.start();
    }
    LockSupport.unpark(thread);
  }

  private void run() {
    while (!closed) {
      Runnable task = tasks.poll();
      if (task != null) {
        task.run();
      } else {
        LockSupport.park(this);
        EventLoop.forgetInterrupt();
      }
    }
  }

  /** The thread ends after its present task. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
