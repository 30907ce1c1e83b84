package io.synod.transport.shm;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.api.transport.Transport.PeerReceiver;
import io.synod.api.transport.TransportException;
import io.synod.transport.netty.NettySettings;
import io.synod.transport.netty.RateLimitedLog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * The node side of the transport {@code shm}: one channel for each peer, and a thread that reads
 * from all of them. {@link #close} may be called on any thread except that one; calls after it do
 * nothing.
 */
final class ShmTransport implements Transport {
  private final Plugins.LocalEndpoint endpoint;
  private final ShmContext context;
  private final Settings settings;
  private final Supplier<MessageCodec> codecs;
  private final MessageCodec encoder;
  /** Listens at the port and serves clients. It refuses peers, and knows who has tried. */
  private final Transport clientSide;
  private final List<OutboundRing> dirty = new ArrayList<>();
  private volatile Map<NodeId, OutboundRing> channels = Map.of();
  private volatile boolean closed;
  private RingPoller poller;
  private PollerThread pollerThread;
  private Message last;
  private byte[] encoded;

  ShmTransport(
      Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs, Settings settings,
      Plugins.Log log, Transport clientSide) {
    this.endpoint = endpoint;
    this.settings = settings;
    this.codecs = codecs;
    this.encoder = codecs.get();
    this.clientSide = clientSide;
    SharedFileHeader.ProcessRun run = new SharedFileHeader.ProcessRun(
        endpoint, ThreadLocalRandom.current().nextLong(), System.currentTimeMillis());
    this.context = ShmContext.of(run, settings, new RateLimitedLog(log));
  }

  @Override
  public void start(PeerReceiver peers, ClientReceiver clients) throws TransportException {
    Optional<String> error = MappedFile.accessError();
    if (error.isPresent()) {
      throw new TransportException(error.get(), null);
    }
    if (endpoint.cluster().getBytes(StandardCharsets.UTF_8)
        .length > SharedFileHeader.MAX_NAME_LENGTH) {
      throw new TransportException("the cluster's name is longer than "
          + SharedFileHeader.MAX_NAME_LENGTH
          + " bytes, which does not fit into the headers of files: choose a shorter one", null);
    }
    clientSide.start((from, message) -> { }, clients);
    try {
      ListenerDirectory directory =
          ListenerDirectory.open(context.shared(), listening(), context.run());
      poller = new RingPoller(context, directory, codecs.get(), peers);
      pollerThread = new PollerThread(
          context, directory, poller, () -> channels, settings.get(ShmTransportPlugin.SLEEP));
      pollerThread.start(listening());
    } catch (TransportException | RuntimeException e) {
      clientSide.close();
      throw e;
    }
  }

  @Override
  public void peers(Map<NodeId, PeerAddress> addresses) {
    if (closed) {
      return;
    }
    Map<NodeId, OutboundRing> before = channels;
    Map<NodeId, OutboundRing> now = new LinkedHashMap<>();
    addresses.forEach((id, address) -> {
      if (!id.equals(endpoint.self())) {
        OutboundRing kept = before.get(id);
        OutboundRing channel = kept == null ? new OutboundRing(context, id, address) : kept;
        channel.moved(address);
        now.put(id, channel);
      }
    });
    before.values().stream().filter(channel -> !now.containsValue(channel))
        .forEach(OutboundRing::close);
    channels = now;
    clientSide.peers(addresses);
  }

  @Override
  public void listenToAll(boolean all) {
    poller.listenToAll(all);
  }

  @Override
  public void send(NodeId to, Message message) {
    OutboundRing channel = channels.get(to);
    if (channel == null || closed) {
      return;
    }
    if (message != last) {
      ByteBuffer bytes = encoder.encode(message);
      encoded = new byte[bytes.remaining()];
      bytes.duplicate().get(encoded);
      last = message;
    }
    if (encoded.length > context.maxFrame()) {
      context.log().warn("large", to, context.name() + " dropped a message of " + encoded.length
          + " bytes for " + to + ": " + NettySettings.MAX_FRAME.key() + " = " + context.maxFrame());
    } else if (channel.add(encoded)) {
      dirty.add(channel);
    }
  }

  @Override
  public void flush() {
    last = null;
    encoded = null;
    for (int i = 0; i < dirty.size(); i++) {
      dirty.get(i).flush();
    }
    dirty.clear();
  }

  @Override
  public Optional<String> incompatibility(NodeId peer) {
    return Optional.ofNullable(channels.get(peer)).flatMap(OutboundRing::incompatibility)
        .or(() -> clientSide.incompatibility(peer));
  }

  @Override
  public PeerAddress listening() {
    return clientSide.listening();
  }

  @Override
  public void close() {
    closed = true;
    channels.values().forEach(OutboundRing::close);
    if (pollerThread != null) {
      pollerThread.close();
    }
    clientSide.close();
  }
}
