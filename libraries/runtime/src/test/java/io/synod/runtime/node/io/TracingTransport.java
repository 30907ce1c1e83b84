package io.synod.runtime.node.io;

import io.synod.api.message.Message;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.model.NodeId;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Records its calls. */
public final class TracingTransport implements Transport {
  private final List<String> trace;
  private boolean prepares;

  public TracingTransport(List<String> trace) {
    this.trace = trace;
  }

  @Override
  public void start(PeerReceiver peers, ClientReceiver clients) {}

  @Override
  public void peers(Map<NodeId, PeerAddress> addresses) {}

  @Override
  public void listenToAll(boolean all) {}

  @Override
  public void send(NodeId to, Message message) {
    trace.add("send " + to + " " + (message instanceof StoreCheckMessage.AnnounceStore numbered
        ? numbered.incarnation().number() : message));
  }

  @Override
  public void flush() {
    trace.add("flush");
  }

  /** From now on it can let messages go later. */
  void preparing() {
    prepares = true;
  }

  @Override
  public Optional<Runnable> prepare(List<NodeId> receivers, List<Message> messages) {
    if (!prepares) {
      return Optional.empty();
    }
    trace.add("prepare " + messages.size());
    return Optional.of(() -> trace.add("send the prepared"));
  }

  @Override
  public PeerAddress listening() {
    return new PeerAddress("localhost", 1);
  }

  @Override
  public void close() {}
}
