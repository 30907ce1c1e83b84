package io.synod.runtime.node;

import io.synod.api.effect.Clock;
import io.synod.callbacks.CallbackExecutor;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.loop.LoopTimers;
import io.synod.runtime.node.loop.MachineThread;
import io.synod.runtime.node.loop.SystemClock;
import io.synod.runtime.node.request.CallerFutures;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The loop of a node, and the threads that run the callbacks of its users.
 *
 * @param machine runs the state machine, one task at a time
 * @param outlet passes on what a turn hands to other threads
 * @param shared whether they belong to a host, which does not log each start and stop of a replica
 */
record NodeThreads(
    Clock clock, LoopTimers timers, EventLoop loop, CallbackExecutor callbacks,
    CallerFutures completions, Executor machine, Executor outlet, boolean shared) {
  /** Does not start the loop. Without {@code callers}, a thread of the node runs the callbacks. */
  static NodeThreads of(
      NodeConfig config, Optional<Executor> callers, MachineThread machine, Executor outlet) {
    String name = "synod-" + config.node();
    Clock clock = new SystemClock();
    LoopTimers timers = new LoopTimers(clock);
    EventLoop loop = new EventLoop(name, timers, config.get(RuntimeSettings.SPIN).toNanos());
    CallbackExecutor callbacks = new CallbackExecutor("node " + config.node(), name, callers);
    return new NodeThreads(clock, timers, loop, callbacks, new CallerFutures(callbacks, loop),
        machine, outlet, false);
  }

  /** Ends the threads besides the loop, unless they are shared. */
  void close() {
    if (!shared) {
      callbacks.close();
    }
    if (machine instanceof MachineThread own) {
      own.close();
    }
  }
}
