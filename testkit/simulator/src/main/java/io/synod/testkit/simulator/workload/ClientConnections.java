package io.synod.testkit.simulator.workload;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.ChannelState;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.testkit.simulator.node.ClientPort;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The connections of one client. Each keeps the order of its messages. While clients have faults, a
 * direction may stall or the connection may break, and requests may arrive long after that.
 */
final class ClientConnections implements ClientTransport {
  private static final long NETWORK = 300_000;
  private static final long STALL = 500 * EventSimulator.MILLI;
  private static final double STALLS = 0.002;
  private static final double BREAKS = 0.01;

  private final Workload workload;
  private final EventSimulator simulator;
  private final SeededRandom random;
  private final Consumer<Runnable> turns;
  private final UnaryOperator<ClientMessage> requests;

  /** {@code turns} runs an event, and then the client. */
  ClientConnections(
      Workload workload, EventSimulator simulator, SeededRandom random, Consumer<Runnable> turns) {
    this.workload = workload;
    this.simulator = simulator;
    this.random = random;
    this.turns = turns;
    this.requests = workload.parts().requests().get();
  }

  @Override
  public CompletionStage<ClientLink> connect(PeerAddress node, Listener listener) {
    CompletableFuture<ClientLink> made = new CompletableFuture<>();
    simulator.after(random.exponential(2 * NETWORK), () -> turns.accept(() ->
        workload.routes().port(node).ifPresentOrElse(
            port -> made.complete(new ClientEnd(new NodeEnd(port, listener))),
            () -> made.completeExceptionally(new IOException("connection refused")))));
    return made;
  }

  @Override
  public void close() {}

  private static ClientMessage changed(ClientMessage message, UnaryOperator<ClientMessage> change) {
    return message instanceof ClientMessage.InChannel in
        ? in.withContent(change.apply(in.content())) : change.apply(message);
  }

  /** Each generation of a group has its own oracles, so its clients must reach no other. */
  private ClientMessage withinGeneration(ClientMessage message) {
    if (message instanceof ChannelState state && state.generation() > 0) {
      long own = workload.routes().group().orElseThrow().generation();
      if (state.generation() != own) {
        return new ChannelState(state.channel(),
            state.generation() > own ? ChannelState.Kind.NO_GROUP : ChannelState.Kind.NOT_HERE, 0,
            List.of(), "it has another generation");
      }
    }
    return message;
  }

  /** One end, and what is on its way from there. */
  private abstract class End implements ClientLink {
    private final int hash = random.nextInt();
    private long lastArrival;
    private long waiting;
    private boolean closed;

    abstract void deliver(List<ClientMessage> messages);

    abstract void deliverEnd();

    private void inOrder(Runnable arrival) {
      long now = simulator.runningNanos();
      boolean stalls = workload.hasFaults() && random.chance(STALLS);
      lastArrival = Math.max(lastArrival, now + random.exponential(stalls ? STALL : NETWORK));
      simulator.after(lastArrival - now, () -> turns.accept(arrival));
    }

    @Override
    public void send(ClientMessage message) {
      sendAll(List.of(message));
    }

    @Override
    public void sendAll(List<ClientMessage> messages) {
      if (workload.hasFaults() && random.chance(BREAKS)) {
        close();
      }
      if (closed || messages.isEmpty()) {
        return;
      }
      List<ClientMessage> sent = List.copyOf(messages);
      long before = waiting;
      sent.forEach(message -> waiting += message.size());
      long bytes = waiting - before;
      inOrder(() -> {
        waiting -= bytes;
        deliver(sent);
      });
    }

    @Override
    public long waiting() {
      return waiting;
    }

    @Override
    public void close() {
      if (!closed) {
        closed = true;
        inOrder(this::deliverEnd);
      }
    }

    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    /** From the seed, because a gateway goes through a hash table of its links. */
    @Override
    public int hashCode() {
      return hash;
    }
  }

  private final class ClientEnd extends End {
    private final NodeEnd other;

    ClientEnd(NodeEnd other) {
      this.other = other;
      other.port.accept(other);
    }

    @Override
    void deliver(List<ClientMessage> messages) {
      messages.forEach(message -> other.port.arrived(other, changed(message, requests)));
    }

    @Override
    void deliverEnd() {
      other.close();
      other.port.closed(other);
    }
  }

  private final class NodeEnd extends End {
    private final ClientPort port;
    private final Listener listener;

    NodeEnd(ClientPort port, Listener listener) {
      this.port = port;
      this.listener = listener;
    }

    @Override
    void deliver(List<ClientMessage> messages) {
      for (ClientMessage message : messages) {
        if (message.content() instanceof ClientMessage.Refusal refusal
            && refusal.kind() == ClientMessage.Refusal.Kind.SESSION_EXPIRED) {
          workload.sessionExpired();
        } else if (message.content() instanceof ClientMessage.Refusal refusal
            && refusal.kind() == ClientMessage.Refusal.Kind.OVERLOADED
            && !refusal.reason().startsWith("too many commands wait")) {
          workload.gatewayWasFull();
        }
        listener.onMessage(withinGeneration(changed(message, workload.parts().answers())));
      }
    }

    @Override
    void deliverEnd() {
      listener.onClosed();
    }
  }
}
