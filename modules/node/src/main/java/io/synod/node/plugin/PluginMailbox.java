package io.synod.node.plugin;

import io.synod.api.effect.EventLog;
import io.synod.api.effect.PluginMessages;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.PluginMessage;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.replication.apply.UserCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Sends the messages of plugins, and passes received ones to their plugin. An earlier release
 * closes the connection when it gets one. So a message waits until its receiver has said that it
 * can read it. It does not wait for the format of the log: an election needs its messages before
 * there is a leader.
 */
final class PluginMailbox {
  /** Enough for a lost question and a slow answer. */
  private static final long HOLD_NANOS = 3 * Durations.RESEND_MAX;
  private static final int MAX_HELD = 1024;
  private static final int MAX_HELD_BYTES = 4 * PluginMessages.MAX_BYTES;
  /** Peers choose the names, and must fill neither the log nor the heap. */
  private static final int MAX_UNKNOWN = 32;

  private final Map<String, Channel> channels = new TreeMap<>();
  private final Map<NodeId, Outbox> held = new TreeMap<>();
  private final Set<String> unknown = new TreeSet<>();
  /** Null until the start. */
  private NodeContext context;
  private EventLog log;
  private Formats formats;

  private record Outgoing(PluginMessage message, boolean afterSync, long atNanos) {}

  PluginMessages open(String plugin, PluginMessages.Receiver receiver) {
    Channel channel = new Channel(plugin, Objects.requireNonNull(receiver, "receiver"));
    if (channels.putIfAbsent(plugin, channel) != null) {
      throw new IllegalArgumentException("the messages of '" + plugin + "' have a receiver already:"
          + " ask for them once, and give each plugin of a node another name");
    }
    return channel;
  }

  void start(NodeContext started, EventLog warnings, Formats ofNode) {
    context = started;
    log = warnings;
    formats = ofNode;
  }

  /** Sends what has waited for this peer, if it can read it. */
  void release(NodeId peer) {
    if (held.containsKey(peer) && formats.peerReads(peer, Feature.PLUGIN_MESSAGES)) {
      long now = context.clock().nanos();
      held.remove(peer).messages.stream().filter(each -> now - each.atNanos() <= HOLD_NANOS)
          .forEach(each -> transmit(peer, each));
    }
  }

  private void transmit(NodeId to, Outgoing outgoing) {
    if (outgoing.afterSync()) {
      context.effects().sendAfterSync(to, outgoing.message());
    } else {
      context.effects().sendNow(to, outgoing.message());
    }
  }

  void onMessage(NodeId from, PluginMessage message) {
    Channel channel = channels.get(message.plugin());
    if (channel != null) {
      channel.receive(from, message.bytes().clone());
    } else if (unknown.size() < MAX_UNKNOWN && unknown.add(message.plugin())) {
      log.warn(from + " sends messages of the plugin '" + message.plugin() + "', which"
          + " this node does not use; they are dropped. Unless a plugin is being swapped, choose"
          + " the same plugins on all nodes");
    }
  }

  /** The newest messages that wait for one peer. */
  private static final class Outbox {
    private final Deque<Outgoing> messages = new ArrayDeque<>();
    private int bytes;

    void add(Outgoing outgoing) {
      messages.add(outgoing);
      bytes += outgoing.message().bytes().length;
      while (bytes > MAX_HELD_BYTES || messages.size() > MAX_HELD) {
        bytes -= messages.remove().message().bytes().length;
      }
    }
  }

  private final class Channel implements PluginMessages {
    private final String plugin;
    private final Receiver receiver;
    private long failures;

    Channel(String plugin, Receiver receiver) {
      this.plugin = plugin;
      this.receiver = receiver;
    }

    @Override
    public void sendNow(NodeId to, byte[] message) {
      send(to, message, false);
    }

    @Override
    public void sendAfterSync(NodeId to, byte[] message) {
      send(to, message, true);
    }

    private void send(NodeId to, byte[] bytes, boolean afterSync) {
      Objects.requireNonNull(to, "to");
      if (context == null) {
        throw new IllegalStateException("the plugin '" + plugin + "' sends a message before the"
            + " node has started: do that in start(), or in a timer");
      }
      Outgoing outgoing = new Outgoing(
          new PluginMessage(plugin, bytes.clone()), afterSync, context.clock().nanos());
      if (formats.peerReads(to, Feature.PLUGIN_MESSAGES)) {
        release(to);
        transmit(to, outgoing);
      } else {
        held.computeIfAbsent(to, peer -> new Outbox()).add(outgoing);
      }
    }

    /** Logs the 1st, 2nd, 4th, 8th, … failure. Bad bytes can also exhaust the stack. */
    void receive(NodeId from, byte[] bytes) {
      try {
        receiver.onMessage(from, bytes);
      } catch (Invariant.Broken e) {
        throw e;
      } catch (Exception | AssertionError | LinkageError | StackOverflowError
          | OutOfMemoryError e) {
        if (Long.bitCount(++failures) == 1) {
          log.warn("dropped a message of " + bytes.length + " bytes from " + from + ": "
              + UserCode.threw("the plugin '" + plugin + "'", e) + ". Failures so far: " + failures
              + ". Check that all nodes run the same version of the plugin", e);
        }
      }
    }
  }
}
