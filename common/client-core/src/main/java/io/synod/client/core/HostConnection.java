package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * One connection to a host, with the channels of all groups there. It sends only the greeting until
 * the other side has shown that it is a host: an older node could not read the other messages.
 */
final class HostConnection {
  private enum Phase { CONNECTING, GREETING, OPEN, ENDED }

  private final PeerAddress address;
  private final HostPool pool;
  private final ClientLimits limits;
  private final Map<Long, Channel> channels = new LinkedHashMap<>();
  private final List<ClientMessage> output = new ArrayList<>();
  private Phase phase = Phase.CONNECTING;
  private ClientLink link;
  private long heardAt;
  private long pingedAt;

  /** Receives the events of a channel, until it is closed. */
  interface Channel {
    void onState(ClientMessage.ChannelState state, long now);

    void onMessage(ClientMessage message, long now);

    /** Bytes have arrived or left, for any channel. */
    void onBytes(boolean ofLargeAnswer, long now);

    void onLost(String reason, long now);

    /** No other address would serve the group either. */
    void onRefused(String reason, long now);
  }

  HostConnection(PeerAddress address, HostPool pool, ClientLimits limits, long now) {
    this.address = address;
    this.pool = pool;
    this.limits = limits;
    this.heardAt = now;
    this.pingedAt = now;
  }

  void connect(ClientTransport transport, Predicate<ClientEvent> events) {
    Listening listening = new Listening(events);
    transport.connect(address, listening).whenComplete((made, failure) -> {
      if (made == null) {
        listening.post(now -> end(ClientEngine.reason(failure), now));
      } else if (!listening.post(now -> connected(made))) {
        made.close();
      }
    });
  }

  private void connected(ClientLink made) {
    if (phase == Phase.ENDED) {
      made.close();
      return;
    }
    link = made;
    phase = Phase.GREETING;
    made.send(new ClientMessage.Ping(ClientMessage.Ping.GREETING));
  }

  void open(long number, String group, Channel channel) {
    channels.put(number, channel);
    send(new ClientMessage.OpenChannel(number, group));
  }

  void close(long number) {
    if (channels.remove(number) != null) {
      send(new ClientMessage.CloseChannel(number));
    }
  }

  /** Sends at the end of the turn, together with the messages of the other groups. */
  void send(ClientMessage message) {
    if (phase == Phase.OPEN && output.isEmpty()) {
      pool.hasOutput(this);
    }
    output.add(message);
  }

  void flush() {
    if (phase == Phase.OPEN) {
      link.sendAll(output);
    }
    output.clear();
  }

  long waiting() {
    return phase == Phase.OPEN ? link.waiting() : 0;
  }

  private void heard(ClientMessage message, long now) {
    if (phase == Phase.ENDED) {
      return;
    }
    heardAt = now;
    if (message instanceof ClientMessage.Hosts hosts && link != null) {
      phase = Phase.OPEN;
      pool.told(address, hosts);
      pool.hasOutput(this);
    } else if (phase != Phase.OPEN) {
      atNode(now);
    } else if (message instanceof ClientMessage.InChannel in) {
      Channel channel = channels.get(in.channel());
      if (channel != null) {
        channel.onMessage(in.content(), now);
      }
    } else if (message instanceof ClientMessage.ChannelState state) {
      Channel channel = state.kind() == ClientMessage.ChannelState.Kind.OPEN
          ? channels.get(state.channel()) : channels.remove(state.channel());
      if (channel != null) {
        channel.onState(state, now);
      }
    }
  }

  private void atNode(long now) {
    String reason = address + " is a single node, and no host of groups: give the addresses of"
        + " hosts, or use the client without group(name)";
    if (!pool.hasMetHost()) {
      List.copyOf(channels.values()).forEach(channel -> channel.onRefused(reason, now));
    }
    end(reason, now);
  }

  private void bytes(boolean ofLargeAnswer, long now) {
    if (phase == Phase.OPEN) {
      heardAt = now;
      channels.values().forEach(channel -> channel.onBytes(ofLargeAnswer, now));
    }
  }

  /** One ping serves all groups. */
  void onTime(long now) {
    if (deadAt() - now <= 0) {
      end(phase == Phase.OPEN ? "the host is silent"
          : "no connection within " + CoreSettings.CONNECT_TIMEOUT.key() + " = "
              + TimeUnit.NANOSECONDS.toMillis(limits.connect()) + "ms", now);
    } else if (now - pingedAt >= limits.ping()) {
      pingedAt = now;
      if (phase == Phase.OPEN) {
        send(new ClientMessage.Ping(0));
      }
    }
  }

  private long deadAt() {
    return heardAt + (phase == Phase.OPEN ? limits.silence() : limits.connect());
  }

  long nextTime() {
    return NanoTime.earlier(deadAt(), pingedAt + limits.ping());
  }

  private void end(String reason, long now) {
    if (phase != Phase.ENDED) {
      List<Channel> lost = List.copyOf(channels.values());
      close();
      pool.ended(address, now);
      lost.forEach(channel -> channel.onLost(reason, now));
    }
  }

  void close() {
    phase = Phase.ENDED;
    channels.clear();
    if (link != null) {
      link.close();
    }
  }

  /** Passes the events of the transport to the client's thread. */
  private final class Listening implements ClientTransport.Listener {
    private final Predicate<ClientEvent> events;

    Listening(Predicate<ClientEvent> events) {
      this.events = events;
    }

    boolean post(LongConsumer event) {
      return events.test(new ClientEvent() {
        @Override
        void deliver(ClientCore plain, long now) {
          event.accept(now);
        }
      });
    }

    @Override
    public void onMessage(ClientMessage message) {
      onMessages(List.of(message));
    }

    @Override
    public void onMessages(List<ClientMessage> messages) {
      post(now -> messages.forEach(message -> heard(message, now)));
    }

    @Override
    public void onPart() {
      post(now -> bytes(true, now));
    }

    @Override
    public void onAlive() {
      post(now -> bytes(false, now));
    }

    @Override
    public void onClosed() {
      post(now -> end("the connection was closed", now));
    }
  }
}
