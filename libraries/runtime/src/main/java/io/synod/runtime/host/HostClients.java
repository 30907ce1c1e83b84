package io.synod.runtime.host;

import io.synod.api.message.ClientMessage;
import io.synod.api.model.NodeId;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.HostedNode;
import io.synod.security.SafeLog;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Receives the messages of clients at a host, and keeps the limits that hold for all of them. Each
 * replica has the gateway of a single node, but together they may hold only as many bytes as one.
 * Thread-safe.
 */
final class HostClients implements ClientReceiver {
  private static final SafeLog LOG = SafeLog.of("io.synod.host");
  private static final long COUNT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  /** As many as a client can have requests outstanding by default. */
  private static final int CHANNELS_OF_ONE = 16_384;
  /** A channel needs about 1 KB, so all of them get a sixteenth of the heap. */
  private static final int HEAP_PER_CHANNEL = 16 << 10;

  private final NodeId self;
  private final GroupFinder finder;
  private final Limits limits;
  private final Map<ClientLink, ClientChannels> connections = new ConcurrentHashMap<>();
  private final AtomicLong requested = new AtomicLong();
  /** An upper bound of the bytes of answers that wait; corrected from time to time. */
  private final AtomicLong unsent = new AtomicLong();
  private final AtomicInteger channels = new AtomicInteger();
  private long countedNanos = System.nanoTime() - COUNT_NANOS;

  /** {@code bytes} limits the requests that wait, and again the answers. */
  record Limits(long bytes, int channelsOfOne, long channels) {}

  HostClients(NodeId self, GroupFinder finder, Limits limits) {
    this.self = self;
    this.finder = finder;
    this.limits = limits;
  }

  static HostClients of(HostProcess host) {
    NodeId self = host.config().node();
    return new HostClients(self,
        new GroupFinder(self, host.known(), host::replica,
            () -> host.ask(request -> host.core().administration().catchUp(request)),
            host.config().get(RuntimeSettings.ADVERTISE_MEMBERS)),
        new Limits(host.parts().queueBytes() / 2, CHANNELS_OF_ONE,
            Runtime.getRuntime().maxMemory() / HEAP_PER_CHANNEL));
  }

  @Override
  public void onClientMessage(ClientLink client, ClientMessage message) {
    connections.computeIfAbsent(client, link -> new ClientChannels(link, this)).onMessage(message);
  }

  @Override
  public void onClientClosed(ClientLink client) {
    Optional.ofNullable(connections.remove(client)).ifPresent(ClientChannels::onClosed);
  }

  @Override
  public boolean isMember(String node) {
    return finder.isHost(node);
  }

  /** A replica has stopped. Its clients turn to others, and no channel keeps its state alive. */
  void ended(HostedNode.Started replica) {
    connections.values().forEach(connection -> connection.ended(replica));
  }

  NodeId self() {
    return self;
  }

  GroupFinder finder() {
    return finder;
  }

  Limits limits() {
    return limits;
  }

  /** The number of channels of all connections. */
  AtomicInteger channels() {
    return channels;
  }

  void addRequested(long bytes) {
    requested.addAndGet(bytes);
  }

  /** As in the queue of a loop, a single large request counts for half of the limit at most. */
  boolean hasRoomForRequest(long bytes) {
    return requested.get() + Math.min(bytes, limits.bytes() / 2) <= limits.bytes();
  }

  void sent(long bytes) {
    unsent.addAndGet(bytes);
  }

  /** If there seems to be none, counts again and disconnects the clients that do not read. */
  boolean hasRoomForAnswers() {
    if (unsent.get() > limits.bytes()) {
      count(System.nanoTime());
    }
    return unsent.get() <= limits.bytes();
  }

  private synchronized void count(long now) {
    if (now - countedNanos < COUNT_NANOS) {
      return;
    }
    countedNanos = now;
    long before = unsent.get();
    long waiting = connections.keySet().stream().mapToLong(ClientLink::waiting).sum();
    unsent.addAndGet(waiting - before);
    connections.forEach((link, connection) -> {
      if (waiting > limits.bytes() && connection.doesNotRead(now)) {
        LOG.warn("[{}] closes the connection of a client that does not read: {} bytes wait for it,"
            + " and {} bytes for all clients. The client should read its answers, or request less"
            + " at once", self, link.waiting(), waiting);
        link.close();
      }
    });
  }
}
