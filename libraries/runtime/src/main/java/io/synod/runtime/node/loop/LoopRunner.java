package io.synod.runtime.node.loop;

import io.synod.api.transport.Poller;

/** Gives an {@link EventLoop} the thread for its turns. */
interface LoopRunner {
  void start();

  /** The network can be served between two turns. Called on the loop; may be ignored. */
  default void pollWith(Poller poller) {}

  /** Called on the loop at the end of a turn; may sleep until there is work. */
  default void afterTurn() {}

  /** The loop has got work. Any thread. */
  void wake();

  /** Whether the loop waits for work. Any thread. */
  boolean isIdle();

  /** The thread that runs the loop now; null if there is none. Any thread. */
  Thread thread();
}
