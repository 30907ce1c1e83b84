package io.synod.tools.bench.groups;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ForwardingTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** Counts the messages between hosts, and loses those from and to a silent host. */
final class CountedTransport extends ForwardingPlugin.TransportPlugin {
  private final LongAdder messages;
  private final Set<NodeId> silent;

  CountedTransport(Plugins.TransportPlugin real, LongAdder messages, Set<NodeId> silent) {
    super(real);
    this.messages = messages;
    this.silent = silent;
  }

  @Override
  public Transport node(Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs,
      Settings settings, Plugins.Log log) {
    return new ForwardingTransport(inner.node(endpoint, codecs, settings, log)) {
      @Override
      public void send(NodeId to, Message message) {
        if (passes(to)) {
          super.send(to, message);
        }
      }

      @Override
      public void sendAhead(NodeId to, Message message) {
        if (passes(to)) {
          super.sendAhead(to, message);
        }
      }

      @Override
      public Optional<Runnable> prepare(List<NodeId> receivers, List<Message> later) {
        Optional<Runnable> prepared =
            silent.isEmpty() ? super.prepare(receivers, later) : Optional.empty();
        prepared.ifPresent(unused -> messages.add(later.size()));
        return prepared;
      }

      private boolean passes(NodeId to) {
        messages.increment();
        return silent.isEmpty() || !silent.contains(to) && !silent.contains(endpoint.self());
      }
    };
  }
}
