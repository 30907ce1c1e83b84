package io.synod.typed.blocks;

import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;

/**
 * Runs a task on the node that leads, and on no other: give one to {@link Node#addListener} of each
 * node. The task has its own thread, which is interrupted when the node no longer leads or stops,
 * and when the listener is removed. On one node, a task begins only after the previous one has
 * ended.
 *
 * <p>Another node may begin before this one notices that it no longer leads. If that does harm, let
 * the systems that the task changes refuse fencing tokens that are lower than one they have seen.
 */
public final class LeaderTask implements NodeListener {
  private final String name;
  private final Task task;
  /** Held while the task runs. */
  private final Object running = new Object();
  private Thread thread;

  /** What to do while the node leads. */
  @FunctionalInterface
  public interface Task {
    /**
     * Called once each time the node gains leadership. Return soon after an interrupt. If this
     * returns or throws earlier, nothing runs until another leader was elected.
     */
    void run(long fencingToken) throws InterruptedException;
  }

  /** {@code name} is the name of the thread. */
  public LeaderTask(String name, Task task) {
    this.name = name;
    this.task = task;
  }

  @Override
  public synchronized void leadershipGained(long fencingToken) {
    leadershipLost(); // if this listener was added twice, nobody could end the first task later
    thread = new Thread(() -> run(fencingToken), name);
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public synchronized void leadershipLost() {
    if (thread != null) {
      thread.interrupt();
    }
  }

  private void run(long fencingToken) {
    synchronized (running) {
      try {
        if (!Thread.interrupted()) {
          task.run(fencingToken);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // the node no longer leads, and the thread ends
      }
    }
  }
}
