package io.synod.serving.host;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Refusal;
import io.synod.api.node.Traffic;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.serving.gateway.ClientGateway;
import io.synod.serving.gateway.ReaderWatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One connection of a client to a host, with at most one channel for each group. At a limit, a new
 * channel replaces the one that was used longest ago. Thread-safe; no gateway is called under the
 * lock, because it may close the channels of other connections.
 */
final class ClientChannels {
  private final ClientLink link;
  private final HostClients host;
  /** In the order of their last use. */
  private final Map<Long, GroupChannel> byNumber = new LinkedHashMap<>(4, 0.75f, true);
  private final Map<String, GroupChannel> byGroup = new HashMap<>();
  /** The searches for a replica that still run, also if their channel is closed. */
  private final AtomicInteger opening = new AtomicInteger();
  private final AtomicLong requested = new AtomicLong();
  private final AtomicLong sent = new AtomicLong();
  private final ReaderWatch reader = new ReaderWatch();
  /** Empty until the client has greeted. Only for the thread of the transport. */
  private Optional<ClientMessage.Hosts> told = Optional.empty();

  ClientChannels(ClientLink link, HostClients host) {
    this.link = link;
    this.host = host;
  }

  void onMessage(ClientMessage message) {
    if (message instanceof ClientMessage.InChannel in && isRequest(in.content())) {
      numbered(in.channel()).ifPresent(channel -> channel.onRequest(in.content()));
    } else if (message instanceof ClientMessage.OpenChannel open) {
      open(new GroupChannel(open.channel(), open.group(), this, host));
    } else if (message instanceof ClientMessage.CloseChannel close) {
      numbered(close.channel()).ifPresent(GroupChannel::forget);
    } else if (message instanceof ClientMessage.Ping ping) {
      send(answer(ping));
    } else if (isRequest(message)) {
      host.traffic().count(Traffic.Answer.INVALID);
      send(ClientGateway.refusal(message, Refusal.Kind.UNAVAILABLE, host.self() + " is a host of"
          + " many groups, and no single node: name a group with SynodClient.group(name), which"
          + " may need a later release of the client"));
    } else {
      host.log().warn("a client sent a " + message.content().getClass().getSimpleName()
          + ", which it may not; the host closes its connection");
      link.close();
    }
  }

  private static boolean isRequest(ClientMessage message) {
    return message instanceof ClientMessage.Submit || message instanceof ClientMessage.Query
        || message instanceof ClientMessage.Ping || message instanceof ClientMessage.OpenSession
        || message instanceof ClientMessage.ReadLog;
  }

  /** A client that does not greet could not read the hosts. */
  private ClientMessage answer(ClientMessage.Ping ping) {
    ClientMessage.Hosts hosts = host.finder().hosts();
    if (ping.session() == ClientMessage.Ping.GREETING
        || told.filter(old -> !old.equals(hosts)).isPresent()) {
      told = Optional.of(hosts);
      return hosts;
    }
    return new ClientMessage.Pong();
  }

  private void open(GroupChannel channel) {
    if (opening.get() >= host.limits().channelsOfOne()) {
      host.traffic().count(Traffic.Answer.OVERLOADED);
      channel.end("this client opens too many groups at once");
      return;
    }
    numbered(channel.number()).ifPresent(GroupChannel::forget);
    named(channel.group()).ifPresent(GroupChannel::forget);
    oldestIfFull().ifPresent(
        oldest -> oldest.end("clients have opened too many groups at " + host.self()));
    add(channel);
    opening.incrementAndGet();
    host.finder().find(channel.group()).thenAccept(found -> {
      opening.decrementAndGet();
      channel.onFound(found);
    });
  }

  private synchronized Optional<GroupChannel> oldestIfFull() {
    boolean full = byNumber.size() >= host.limits().channelsOfOne()
        || host.channels().get() >= host.limits().channels();
    return full ? byNumber.values().stream().findFirst() : Optional.empty();
  }

  private synchronized Optional<GroupChannel> numbered(long number) {
    return Optional.ofNullable(byNumber.get(number));
  }

  private synchronized Optional<GroupChannel> named(String group) {
    return Optional.ofNullable(byGroup.get(group));
  }

  private synchronized void add(GroupChannel channel) {
    byNumber.put(channel.number(), channel);
    byGroup.put(channel.group(), channel);
    host.channels().incrementAndGet();
  }

  synchronized void remove(GroupChannel channel) {
    byGroup.remove(channel.group(), channel);
    if (byNumber.remove(channel.number(), channel)) {
      host.channels().decrementAndGet();
    }
  }

  private synchronized List<GroupChannel> all() {
    return new ArrayList<>(byNumber.values());
  }

  void onClosed() {
    all().forEach(GroupChannel::forget);
  }

  void ended(ServingReplica replica) {
    named(replica.group().name()).filter(channel -> channel.leadsTo(replica))
        .ifPresent(GroupChannel::close);
  }

  void send(ClientMessage message) {
    sendAll(List.of(message));
  }

  void sendAll(List<ClientMessage> messages) {
    long bytes = 0;
    for (ClientMessage message : messages) {
      bytes += message.size();
    }
    link.sendAll(messages);
    sent.addAndGet(bytes);
    host.sent(bytes);
  }

  long waiting() {
    return link.waiting();
  }

  /** Returns the bytes of requests that have waited before. */
  long addRequested(long bytes) {
    host.addRequested(bytes);
    return requested.getAndAdd(bytes);
  }

  /** For one thread at a time. */
  boolean doesNotRead(long now) {
    long waiting = link.waiting();
    return reader.doesNotRead(sent.get() - waiting, waiting, now);
  }
}
