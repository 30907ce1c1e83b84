package io.synod.transport.netty;

import io.netty.channel.EventLoop;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.codec.handshake.Handshake;
import io.synod.security.OfferedKeys;
import io.synod.security.SafeLog;
import java.net.ConnectException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * The client side of a transport over a {@link Network}. One thread serves all its connections,
 * calls the listeners and completes the futures. {@link #close} waits for that thread, unless that
 * thread calls it.
 */
final class NettyClientTransport implements ClientTransport {
  private static final String THREAD = "synod-net-client";

  private final String cluster;
  private final RateLimitedLog log =
      new RateLimitedLog(SafeLog.of(NettyClientTransport.class)::warn);
  private final EventLoops loops;
  private final Network network;
  private final NettyConnector connector;
  /** Counted for each name, so that all its addresses get their turn. */
  private final Map<PeerAddress, Integer> attempts = new ConcurrentHashMap<>();
  private final Map<CompletableFuture<ClientLink>, PeerAddress> connecting =
      new ConcurrentHashMap<>();

  NettyClientTransport(
      String cluster, Supplier<MessageCodec> codecs, Settings settings, Network.Factory networks) {
    this.cluster = cluster;
    this.loops = new EventLoops(THREAD, 1, codecs);
    this.network = networks.open(THREAD, why -> { }); // it does not listen
    this.connector = new NettyConnector(
        loops, network, NettyLimits.of(settings), OfferedKeys.forNetty(settings, Optional.empty()));
  }

  @Override
  public CompletionStage<ClientLink> connect(PeerAddress node, Listener listener) {
    CompletableFuture<ClientLink> made = new CompletableFuture<>();
    connecting.put(made, node);
    made.whenComplete((link, failure) -> connecting.remove(made));
    EventLoop loop = loops.any();
    ClientConnection call = new ClientConnection(node, listener, connector, log, made);
    Handshake.Hello hello = new Handshake.Hello(
        Handshake.MIN_VERSION, Handshake.MAX_VERSION, true, 0, connector.limits().maxFrame(),
        cluster, "");
    try {
      int attempt = attempts.merge(node, 1, Integer::sum) - 1;
      connector.dial(node, new Network.Attempt(attempt, Optional.empty()), loop,
          () -> new OutboundConnection(connector.limits(), hello, call), call::connected);
    } catch (RejectedExecutionException e) {
      failAsClosed(made, node);
    }
    return made;
  }

  private static void failAsClosed(CompletableFuture<ClientLink> made, PeerAddress node) {
    made.completeExceptionally(new TransportException(
        "cannot connect to " + node + ": this client is closed", new ConnectException()));
  }

  @Override
  public void close() {
    try (network) {
      loops.close();
    }
    connecting.forEach(NettyClientTransport::failAsClosed);
  }
}
