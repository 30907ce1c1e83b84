package io.synod.transport.netty;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.FastThreadLocal;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.TransportKeys;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Poller;
import io.synod.api.transport.Transport;
import io.synod.api.transport.Transport.PeerReceiver;
import io.synod.api.transport.TransportException;
import io.synod.codec.handshake.Admission;
import io.synod.codec.handshake.NameHolders;
import io.synod.security.Keys;
import io.synod.security.OfferedKeys;
import io.synod.security.PlainText;
import io.synod.security.TlsMode;
import io.synod.transport.pipeline.TlsPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The node side of a transport over a {@link Network}. The node's loop encodes and queues messages.
 * One task per turn passes all queues to the event loop that owns the outbound connections. After
 * {@link #poller}, that event loop runs on the node's loop, and also gets the inbound connections
 * of peers after their handshake. Clients always stay on the threads of the transport.
 * {@link #close} must not be called on those threads; calls after it do nothing.
 */
final class NettyTransport implements Transport {
  private final Plugins.LocalEndpoint endpoint;
  private final Supplier<ClusterId> cluster;
  private final NameHolders names;
  private final NettyLimits limits;
  private final Optional<Keys> keys;
  private final InboundConnections.Policy policy;
  private final RateLimitedLog log;
  private final EventLoops loops;
  private final Network network;
  private final NettyConnector connector;
  private final int threads;
  private final BatchEncoder encoder;
  private final Map<NodeId, PeerQueue> outboxes = new LinkedHashMap<>();
  private final List<PeerQueue> dirty = new ArrayList<>();
  private volatile EventLoop outbound;
  private volatile Set<String> known = Set.of();
  private volatile InboundConnections inboundConnections;
  private volatile PeerAddress listening;
  private volatile boolean closed;

  NettyTransport(
      Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs, Settings settings,
      Plugins.Log log, Optional<String> peerTransport, Network.Factory networks) {
    this.policy = new InboundConnections.Policy(TlsMode.of(settings), peerTransport,
        OfferedKeys.forNetty(settings, Optional.of(endpoint.self())));
    this.endpoint = endpoint;
    this.limits = NettyLimits.of(settings);
    this.keys = policy.keys().map(OfferedKeys::keys);
    this.log = new RateLimitedLog(log);
    this.threads = settings.get(NettySettings.THREADS);
    String name = "synod-net-" + endpoint.self();
    this.loops = new EventLoops(name, threads, codecs);
    this.network = networks.open(name, why ->
        this.log.warn("network", why, "refuses a connection: " + PlainText.line(why)));
    this.connector = new NettyConnector(loops, network, limits, policy.keys());
    this.outbound = loops.any();
    MessageCodec codec = codecs.get();
    this.cluster = codec::cluster;
    this.names = new NameHolders(
        endpoint.self(), ThreadLocalRandom.current().nextLong() | 1, cluster, System::nanoTime,
        settings.get(NettySettings.IDLE_TIMEOUT).plus(settings.get(NettySettings.PING_INTERVAL)));
    this.encoder = new BatchEncoder(codec, ByteBufAllocator.DEFAULT);
    this.listening = endpoint.listen();
    FastThreadLocal.removeAll(); // else a thread of a web container would keep the class loader
  }

  @Override
  public Optional<Poller> poller() {
    if (threads > 1 || !network.canBePolled()) {
      return Optional.empty();
    }
    PolledEventLoop polled = loops.addPolled();
    outbound = polled;
    return Optional.of(polled);
  }

  @Override
  public void start(PeerReceiver peers, ClientReceiver clients) throws TransportException {
    InboundConnections opening = new InboundConnections(endpoint, limits, peers, clients, log,
        known, policy, new Admission(endpoint, cluster, names));
    Optional<TlsPort> tls = keys.map(own -> new TlsPort(own, Keys::server, true));
    PeerAddress wanted = endpoint.listen();
    // Few networks take connections with and without TLS at one port, as the mixed mode must.
    Optional<TransportKeys> required = policy.keys().filter(OfferedKeys::required).map(own -> own);
    try {
      int bound = network.listen(wanted, required, loops, channel -> {
        loops.opened(channel);
        // The policy refuses a caller without TLS after its handshake, and tells it why.
        tls.ifPresent(port -> port.secure(channel, () -> opening.lobby().serves(channel)));
        channel.pipeline().addLast(new InboundConnection(opening, loops));
      });
      listening = new PeerAddress(wanted.host(), bound);
    } catch (IOException e) {
      close();
      throw new TransportException("node " + endpoint.self() + " cannot listen at " + wanted + ": "
          + NettyConnector.why(e) + "; give it a free address of this machine", e);
    }
    keys.ifPresent(Keys::follow);
    inboundConnections = opening;
    // The peers may have been set while the port was being bound.
    opening.known(known);
  }

  @Override
  public void peers(Map<NodeId, PeerAddress> addresses) {
    if (closed) {
      return;
    }
    outboxes.values().removeIf(queue -> {
      boolean gone = !addresses.containsKey(queue.peer());
      if (gone) {
        onLoop(queue.line()::close);
      }
      return gone;
    });
    addresses.forEach((id, address) -> {
      if (!id.equals(endpoint.self())) {
        PeerConnection line = outboxes.computeIfAbsent(id, i -> outbox(i, address)).line();
        onLoop(() -> line.moved(address));
      }
    });
    known = outboxes.keySet().stream().map(NodeId::name).collect(Collectors.toUnmodifiableSet());
    if (inboundConnections != null) {
      inboundConnections.known(known);
    }
  }

  @Override
  public void listenToAll(boolean all) {
    if (inboundConnections != null) {
      inboundConnections.listenToAll(all);
    }
  }

  private PeerQueue outbox(NodeId peer, PeerAddress address) {
    return new PeerQueue(peer,
        new PeerConnection(
            endpoint, peer, address, connector, outbound, log, policy.tls(), new Findings()));
  }

  private final class Findings implements PeerConnection.Listener {
    @Override
    public ClusterId cluster() {
      return cluster.get();
    }

    @Override
    public NameHolders names() {
      return names;
    }

    @Override
    public void ahead(NodeId peer, ByteBuffer bytes) throws MessageCodec.MalformedException {
      InboundConnections inbound = inboundConnections;
      if (inbound != null) {
        inbound.peers().onMessage(peer, loops.codecOf(outbound).decode(bytes));
      }
    }

    @Override
    public Optional<InetAddress> callerAddress(NodeId peer) {
      return Optional.ofNullable(inboundConnections).flatMap(all -> all.channelOf(peer))
          .map(channel -> channel.remoteAddress() instanceof InetSocketAddress socket
              ? socket.getAddress() : null);
    }

    /** While the peer's own connection is open, only one direction is broken. */
    @Override
    public void refused(NodeId peer) {
      InboundConnections inbound = inboundConnections;
      if (inbound != null && !closed && inbound.channelOf(peer).isEmpty()) {
        inbound.peers().onDown(peer);
      }
    }
  }

  @Override
  public void send(NodeId to, Message message) {
    PeerQueue queue = outboxes.get(to);
    if (queue == null || closed || !queue.line().takes()) {
      return;
    }
    int size = encoder.encode(message);
    int maxFrame = queue.line().maxFrame();
    if (size > maxFrame) {
      log.warn("large", to, "node " + endpoint.self() + " dropped a message of " + size
          + " bytes for " + to + ": " + NettySettings.MAX_FRAME.key() + " = " + maxFrame
          + (maxFrame < limits.maxFrame() ? " at " + to + "; raise it there" : ""));
    } else if (!queue.hasRoomFor(size, limits.peerQueue())) {
      log.warn("full", to, "node " + endpoint.self() + " drops messages for " + to + ": "
          + queue.line().waiting() + " bytes are waiting for it, "
          + NettySettings.PEER_QUEUE.key() + " = " + limits.peerQueue());
    } else if (queue.add(encoder)) {
      dirty.add(queue);
    }
  }

  /**
   * Uses the free direction of the connection that the peer has opened. As with {@link #send}, a
   * node without a known address gets nothing: it must see that this one does not know it.
   */
  @Override
  public void sendAhead(NodeId to, Message message) {
    Optional<Channel> free = Optional.ofNullable(inboundConnections)
        .flatMap(all -> all.channelOf(to)).filter(Channel::isWritable);
    if (free.isEmpty() || closed || !outboxes.containsKey(to)
        || encoder.encode(message) > FrameBatch.SMALL) {
      send(to, message);
    } else {
      FrameBatch frame = new FrameBatch();
      encoder.addTo(frame);
      frame.writeTo(free.get());
    }
  }

  @Override
  public void flush() {
    encoder.forget();
    if (!dirty.isEmpty()) {
      takeQueued().run();
    }
  }

  @Override
  public Optional<Runnable> prepare(List<NodeId> receivers, List<Message> messages) {
    for (int i = 0; i < messages.size(); i++) {
      send(receivers.get(i), messages.get(i));
    }
    encoder.forget();
    return Optional.of(takeQueued());
  }

  /** Empties the queues. The result passes their messages to the connections, on any thread. */
  private Runnable takeQueued() {
    FlushTask flush = new FlushTask(dirty);
    dirty.clear();
    return () -> {
      if (!onLoop(flush)) {
        flush.release();
      }
    };
  }

  private boolean onLoop(Runnable task) {
    if (closed) {
      return false;
    }
    try {
      if (outbound instanceof PolledEventLoop polled) {
        polled.pass(task);
      } else {
        outbound.execute(task);
      }
      return true;
    } catch (RejectedExecutionException e) {
      // The transport was closed between the check and the call.
      return false;
    }
  }

  @Override
  public Optional<String> incompatibility(NodeId peer) {
    return Optional.ofNullable(inboundConnections).flatMap(all -> all.incompatibility(peer))
        .or(() -> Optional.ofNullable(outboxes.get(peer)).flatMap(to -> to.line().mismatch()))
        .or(() -> names.warning(peer));
  }

  @Override
  public Optional<NameClash> nameClash(NodeId peer) {
    return Optional.ofNullable(outboxes.get(peer)).flatMap(to -> to.line().nameClash())
        .or(() -> names.clash(peer));
  }

  @Override
  public PeerAddress listening() {
    return listening;
  }

  @Override
  public void close() {
    closed = true;
    policy.keys().ifPresent(OfferedKeys::close);
    try (network) {
      loops.close();
    }
  }
}
