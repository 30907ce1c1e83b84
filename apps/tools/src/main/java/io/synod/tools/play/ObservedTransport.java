package io.synod.tools.play;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Poller;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A transport that counts messages, and loses those of nodes that are cut off. */
record ObservedTransport(Plugins.TransportPlugin inner, ObservedNodes nodes)
    implements Plugins.TransportPlugin {
  @Override
  public String name() {
    return inner.name();
  }

  @Override
  public String description() {
    return inner.description();
  }

  @Override
  public List<Setting<?>> settings() {
    return inner.settings();
  }

  @Override
  public boolean remote() {
    return inner.remote();
  }

  @Override
  public Transport node(Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs,
      Settings settings, Plugins.Log log) {
    return new Links(inner.node(endpoint, codecs, settings, log), endpoint.self(), nodes);
  }

  @Override
  public ClientTransport client(
      String cluster, Supplier<MessageCodec> codecs, Settings settings) {
    return inner.client(cluster, codecs, settings);
  }

  private record Links(Transport inner, NodeId self, ObservedNodes nodes) implements Transport {
    private boolean works(NodeId peer) {
      return !nodes.disturbances().isCutOff(self) && !nodes.disturbances().isCutOff(peer);
    }

    @Override
    public Optional<Poller> poller() {
      return inner.poller();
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
    public void peers(Map<NodeId, PeerAddress> addresses) {
      inner.peers(addresses);
    }

    @Override
    public void listenToAll(boolean all) {
      inner.listenToAll(all);
    }

    @Override
    public void send(NodeId to, Message message) {
      if (works(to)) {
        nodes.messages().sent(self, to, message);
        inner.send(to, message);
      }
    }

    @Override
    public void flush() {
      inner.flush();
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

    @Override
    public PeerAddress listening() {
      return inner.listening();
    }

    @Override
    public void close() {
      inner.close();
    }
  }
}
