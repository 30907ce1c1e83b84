package io.synod.runtime.node;

import io.synod.api.effect.MessageHandler;
import io.synod.api.storage.StorageException;
import io.synod.node.DurabilityRule;
import io.synod.node.NodeCore;
import io.synod.runtime.node.listener.NodeNotifier;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.loop.MachineWorker;
import io.synod.runtime.node.monitor.MachineExtras;
import io.synod.runtime.node.request.CallerFutures;
import io.synod.serving.gateway.ClientGateway;

/**
 * The end of a turn: the core, the state machine, disk and network, and then the callers.
 *
 * @param answersAnywhere false if callbacks or plugins could notice another thread
 */
record NodeTurn(
    NodeCore core, MessageHandler handler, DurabilityRule effects, ClientGateway clients,
    NodeNotifier notifier, CallerFutures completions, Machine machine, Runnable countWaiting,
    boolean answersAnywhere) implements EventLoop.Turn {
  /** What a turn asks of the state machine. */
  record Machine(MachineWorker worker, MachineExtras extras) {}

  @Override
  public boolean pending() {
    return effects.pending();
  }

  @Override
  public void end() throws StorageException {
    effects.runUntilQuiet(handler);
    machine.extras.renew();
    machine.worker.endOfTurn();
    EventLoop.forgetInterrupt();
    effects.flush();
    countWaiting.run();
    clients.sendReplies();
    answer().run();
  }

  @Override
  public Runnable answer() {
    notifier.endOfTurn();
    return completions.take();
  }
}
