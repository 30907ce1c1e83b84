package io.synod.transport.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.Release;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.codec.handshake.Handshake;
import io.synod.legacy.OldHandshake;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One connection of a client, from the connection attempt until it is closed. Event loop only. */
final class ClientConnection implements OutboundConnection.Caller {
  /** More bytes than this of one answer may take long to arrive. */
  private static final int LARGE = 16 << 10;
  private static final long PART_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final PeerAddress node;
  private final ClientTransport.Listener listener;
  private final NettyConnector connector;
  private final RateLimitedLog log;
  private final CompletableFuture<ClientLink> made;
  /** The answers of the current read. */
  private List<ClientMessage> arrived = new ArrayList<>();
  private MessageCodec codec;
  private boolean welcome;
  private long partNanos = System.nanoTime();
  private long aliveNanos = partNanos;
  private String fault = "the connection was closed during the handshake. A node does this if it"
      + " has too many connections, if the TLS of its transport refuses this client, or if it runs "
      + OldHandshake.RELEASE
      + ", which cannot talk to " + Release.current();

  ClientConnection(
      PeerAddress node, ClientTransport.Listener listener, NettyConnector connector,
      RateLimitedLog log, CompletableFuture<ClientLink> made) {
    this.node = node;
    this.listener = listener;
    this.connector = connector;
    this.log = log;
    this.made = made;
  }

  void connected(Channel channel, Throwable failure) {
    if (failure != null) {
      fail(NettyConnector.why(failure), failure);
    }
  }

  private void fail(String why, Throwable cause) {
    made.completeExceptionally(
        new TransportException("cannot connect to " + node + ": " + why, cause));
  }

  @Override
  public String rejectionReason(Handshake.Answer answer) {
    return "";
  }

  @Override
  public void welcomed(ChannelHandlerContext ctx, Handshake.Answer answer) {
    welcome = true;
    codec = connector.loops().codecOf(ctx.channel().eventLoop());
    ClientChannel link = new ClientChannel(
        ctx.channel(), codec, connector.limits(), answer.maxFrame(), log, listener::onMessage);
    link.onMoved(this::alive);
    made.complete(link);
  }

  @Override
  public void frame(ByteBuffer bytes) throws Exception {
    arrived.add(codec.decodeClient(bytes));
  }

  @Override
  public void holds(int bytes) {
    passOn();
    if (bytes >= LARGE && System.nanoTime() - partNanos >= PART_NANOS) {
      partNanos = System.nanoTime();
      listener.onPart();
    }
    alive();
  }

  private void passOn() {
    if (!arrived.isEmpty()) {
      List<ClientMessage> all = arrived;
      arrived = new ArrayList<>(all.size());
      listener.onMessages(all);
    }
  }

  private void alive() {
    if (welcome && System.nanoTime() - aliveNanos >= PART_NANOS) {
      aliveNanos = System.nanoTime();
      listener.onAlive();
    }
  }

  @Override
  public void fault(String reason) {
    fault = reason;
    if (welcome) {
      log.warn("line", node, "the connection to " + node + " is closed: " + reason);
    }
  }

  @Override
  public void silence(String reason) {
    fault(reason);
  }

  @Override
  public void gone() {
    if (welcome) {
      passOn();
      listener.onClosed();
    } else {
      fail(fault, new ConnectException(fault));
    }
  }
}
