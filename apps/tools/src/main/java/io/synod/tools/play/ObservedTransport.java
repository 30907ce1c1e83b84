package io.synod.tools.play;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ForwardingTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A transport that counts messages, and loses those of nodes that are cut off. */
final class ObservedTransport extends ForwardingPlugin.TransportPlugin {
  private final ObservedNodes nodes;

  ObservedTransport(Plugins.TransportPlugin inner, ObservedNodes nodes) {
    super(inner);
    this.nodes = nodes;
  }

  @Override
  public Transport node(Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs,
      Settings settings, Plugins.Log log) {
    return new Links(inner.node(endpoint, codecs, settings, log), endpoint.self());
  }

  private final class Links extends ForwardingTransport {
    private final NodeId self;

    Links(Transport inner, NodeId self) {
      super(inner);
      this.self = self;
    }

    private boolean works(NodeId peer) {
      return !nodes.disturbances().isCutOff(self) && !nodes.disturbances().isCutOff(peer);
    }

    @Override
    public void start(PeerReceiver peers, ClientReceiver clients) throws TransportException {
      inner.start(new PeerReceiver() {
        @Override
        public void onMessage(NodeId from, Message message) {
          if (works(from)) {
            if (message instanceof RegisterMessage.Promise promise) {
              nodes.board().reported(from, promise.ballot());
            }
            peers.onMessage(from, message);
          }
        }

        @Override
        public void onBytes(NodeId from) {
          if (works(from)) {
            peers.onBytes(from);
          }
        }

        @Override
        public void onDown(NodeId peer) {
          if (works(peer)) {
            peers.onDown(peer);
          }
        }
      }, clients);
    }

    @Override
    public void send(NodeId to, Message message) {
      if (works(to)) {
        nodes.messages().sent(self, to, message);
        inner.send(to, message);
      }
    }

    @Override
    public void sendAhead(NodeId to, Message message) {
      if (works(to)) {
        nodes.messages().sent(self, to, message);
        inner.sendAhead(to, message);
      }
    }

    @Override
    public Optional<Runnable> prepare(List<NodeId> receivers, List<Message> messages) {
      List<NodeId> reachable = new ArrayList<>();
      List<Message> sent = new ArrayList<>();
      for (int i = 0; i < receivers.size(); i++) {
        if (works(receivers.get(i))) {
          reachable.add(receivers.get(i));
          sent.add(messages.get(i));
        }
      }
      Optional<Runnable> prepared = inner.prepare(reachable, sent);
      for (int i = 0; prepared.isPresent() && i < sent.size(); i++) {
        nodes.messages().sent(self, reachable.get(i), sent.get(i));
      }
      return prepared;
    }
  }
}
