package io.synod.runtime.node;

import io.synod.api.effect.MessageHandler;
import io.synod.api.storage.StorageException;
import io.synod.node.DurabilityRule;
import io.synod.node.NodeCore;
import io.synod.runtime.node.listener.NodeNotifier;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.request.CallerFutures;
import io.synod.serving.gateway.ClientGateway;

/** The end of a turn: first the core, then disk and network, then the callers. */
record NodeTurn(
    NodeCore core, MessageHandler handler, DurabilityRule effects, ClientGateway clients,
    NodeNotifier notifier, CallerFutures completions, Runnable countWaiting)
    implements EventLoop.Turn {
  @Override
  public boolean pending() {
    return effects.pending();
  }

  @Override
  public String current() {
    return core.replication().applying().map(position -> "It applies command " + position
        + ". If no replica can"
        + " apply it, docs/repair.md says how to skip it. ").orElse("");
  }

  @Override
  public void end() throws StorageException {
    effects.runUntilQuiet(handler);
    EventLoop.forgetInterrupt();
    effects.flush();
    countWaiting.run();
    clients.sendReplies();
    notifier.endOfTurn();
    completions.handOver();
  }
}
