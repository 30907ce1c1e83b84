package io.synod.serving.host;

import io.synod.api.effect.EventLog;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.NodeId;
import io.synod.api.node.Traffic;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.serving.LoopQueue;
import io.synod.serving.gateway.ReaderWatch;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Receives the messages of clients at a host, and keeps the limits that hold for all of them. Each
 * replica has the gateway of a single node, but together they may hold only as many bytes as one.
 * Thread-safe.
 */
public final class HostClients implements ClientReceiver {
  private static final long COUNT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  /** As many as a client can have requests outstanding by default. */
  private static final int CHANNELS_OF_ONE = 16_384;
  /** A channel needs about 1 KB, so all of them get a sixteenth of the heap. */
  private static final int HEAP_PER_CHANNEL = 16 << 10;

  private final NodeId self;
  private final GroupFinder finder;
  private final Limits limits;
  private final LongSupplier nanos;
  private final EventLog log;
  private final Traffic traffic;
  private final Map<ClientLink, ClientChannels> connections = new ConcurrentHashMap<>();
  private final AtomicLong requested = new AtomicLong();
  /** An upper bound of the bytes of answers that wait; corrected from time to time. */
  private final AtomicLong unsent = new AtomicLong();
  private final AtomicInteger channels = new AtomicInteger();
  private long countedNanos;

  /** {@code bytes} limits the requests that wait, and again the answers. */
  public record Limits(long bytes, int channelsOfOne, long channels) {
    /** For a process with that heap. */
    public static Limits of(long bytes, long heap) {
      return new Limits(bytes, CHANNELS_OF_ONE, heap / HEAP_PER_CHANNEL);
    }
  }

  public HostClients(NodeId self, GroupFinder finder, Limits limits, LongSupplier nanos,
      EventLog log, Traffic traffic) {
    this.traffic = traffic;
    traffic.connectionsFrom(connections::size);
    this.nanos = nanos;
    this.log = log;
    this.countedNanos = nanos.getAsLong() - COUNT_NANOS;
    this.self = self;
    this.finder = finder;
    this.limits = limits;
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
  public void ended(ServingReplica replica) {
    connections.values().forEach(connection -> connection.ended(replica));
  }

  NodeId self() {
    return self;
  }

  Traffic traffic() {
    return traffic;
  }

  EventLog log() {
    return log;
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

  boolean hasRoomForRequest(long bytes) {
    return LoopQueue.fits(requested.get(), bytes, limits.bytes());
  }

  void sent(long bytes) {
    unsent.addAndGet(bytes);
  }

  /** If there seems to be none, counts again and disconnects the clients that do not read. */
  boolean hasRoomForAnswers() {
    if (unsent.get() > limits.bytes()) {
      count(nanos.getAsLong());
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
        log.warn(ReaderWatch.warning(link.waiting(), waiting));
        link.close();
      }
    });
  }
}
