package io.synod.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.KnownError;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.handshake.Handshake;
import io.synod.legacy.OldHandshake;
import io.synod.security.ClientCertificate;
import io.synod.security.TlsMode;
import io.synod.transport.pipeline.TlsDetector;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A connection to this node. It belongs to an unknown party until the handshake, then to a peer or
 * a client.
 */
final class InboundConnection extends FrameReader {
  /** Enough for the usual messages with values. */
  private static final int KEPT_FOR_PEER = 4 << 20;
  private static final long ARRIVING_NANOS = 20_000_000;

  private final InboundConnections inboundConnections;
  private final EventLoops loops;
  private MessageCodec codec;
  private NodeId peer;
  private InboundConnections.PeerCall call;
  private ClientChannel client;
  /** That of a client; empty without TLS. */
  private Optional<ClientCertificate> certificate = Optional.empty();
  private int unfinished;
  private boolean begun;
  /** When the incomplete message of a peer began, or was reported last. */
  private OptionalLong reportedAt = OptionalLong.empty();

  InboundConnection(InboundConnections inboundConnections, EventLoops loops) {
    super(inboundConnections.limits());
    this.inboundConnections = inboundConnections;
    this.loops = loops;
  }

  @Override
  public void channelRegistered(ChannelHandlerContext ctx) throws Exception {
    codec = loops.codecOf(ctx.channel().eventLoop());
    super.channelRegistered(ctx);
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) throws Exception {
    super.channelActive(ctx);
    if (inboundConnections.lobby().enter(ctx.channel())) {
      inboundConnections.log().warn("full", "", "closes the oldest connections that have not"
          + " finished their handshake, because there are too many for "
          + NettySettings.MAX_CONNECTIONS.key() + " = "
          + inboundConnections.limits().maxConnections() + " or for ulimit -n");
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (!begun && TlsDetector.beginsTls((ByteBuf) message)
        && !TlsDetector.usesTls(ctx.channel())) {
      // The caller cannot read this, but sees that it is not TLS.
      refuse(ctx, "a connection", Mismatch.NO_TLS, Handshake.Answer.anonymous(Mismatch.NO_TLS)
          .frame());
    }
    begun = true;
    super.channelRead(ctx, message);
  }

  @Override
  void frame(ChannelHandlerContext ctx, ByteBuffer bytes) throws Exception {
    if (peer != null) {
      reportedAt = OptionalLong.empty();
      inboundConnections.peers().onMessage(peer, codec.decode(bytes));
    } else if (client != null) {
      take(ctx, codec.decodeClient(bytes));
    } else {
      OldHandshake.read(bytes).ifPresentOrElse(
          old -> refuseOld(ctx, old), () -> greet(ctx, Handshake.Hello.read(bytes)));
    }
  }

  /** Answers in the layout of that release, so that it can show the reason. */
  private void refuseOld(ChannelHandlerContext ctx, OldHandshake old) {
    Handshake.Hello hello = new Handshake.Hello(OldHandshake.VERSION, OldHandshake.VERSION,
        old.client(), 0, Handshake.MAX_FRAME, old.cluster(), old.id(), OldHandshake.RELEASE,
        ClusterId.NONE, false, 0);
    Handshake.Answer answer = inboundConnections.answer(hello, Optional.empty());
    refuse(ctx, caller(hello, answer), answer.refusal(),
        OldHandshake.refusal(answer.id(), answer.refusal()));
  }

  private void take(ChannelHandlerContext ctx, ClientMessage message) {
    ClientReceiver node = inboundConnections.clients();
    if (certificate.isEmpty()) {
      node.onClientMessage(client, message);
    } else if (!inboundConnections.roles().pass(certificate.get(), client, message, node)) {
      end(ctx, certificate.get().refusal());
    }
  }

  /**
   * The limit prevents that clients fill the memory with messages that they begin and do not
   * complete.
   */
  @Override
  void holds(ChannelHandlerContext ctx, int bytes) {
    if (peer != null && bytes > 0) {
      reportArriving();
    } else if (client != null && bytes != unfinished) {
      int more = bytes - unfinished;
      unfinished = bytes;
      if (!inboundConnections.hasRoomFor(more, bytes)) {
        end(ctx, "too many bytes of incomplete messages are in memory, and it has sent " + bytes
            + " of them: see " + NettySettings.CLIENT_QUEUE.key());
      }
    }
  }

  private void reportArriving() {
    long now = System.nanoTime();
    if (reportedAt.isEmpty()) {
      reportedAt = OptionalLong.of(now);
    } else if (now - reportedAt.getAsLong() >= ARRIVING_NANOS) {
      reportedAt = OptionalLong.of(now);
      inboundConnections.peers().onBytes(peer);
    }
  }

  /** Only for peers, because there may be thousands of clients. */
  @Override
  int keptBytes() {
    return peer == null ? 0 : KEPT_FOR_PEER;
  }

  private void greet(ChannelHandlerContext ctx, Handshake.Hello hello) {
    Optional<ClientCertificate> caller =
        Network.sessionOf(ctx.channel()).map(ClientCertificate::ofPeer);
    Handshake.Answer answer = inboundConnections.answer(hello, caller);
    if (!answer.refusal().isEmpty()) {
      refuse(ctx, caller(hello, answer), answer.refusal(), answer.frame());
      return;
    }
    if (hello.client()) {
      inboundConnections.lobby().leave(ctx.channel());
    } else {
      inboundConnections.lobby().serves(ctx.channel());
      call = inboundConnections.accepted(hello, ctx.channel()); // before the peer can call again
    }
    ctx.writeAndFlush(Unpooled.wrappedBuffer(answer.frame()), ctx.voidPromise());
    handshakeDone(ctx);
    if (caller.isEmpty() && inboundConnections.policy().tls() == TlsMode.MIXED) {
      String who = caller(hello, answer);
      inboundConnections.log().warn("plain", who + host(ctx),
          "accepts " + who + " from " + ctx.channel().remoteAddress() + " without TLS");
    }
    if (hello.client()) {
      client = new ClientChannel(
          ctx.channel(), codec, inboundConnections.limits(), hello.maxFrame(),
          inboundConnections.log(), refused -> { });
      certificate = caller;
    } else {
      peer = NodeId.of(hello.id());
      loops.moveToPolled(ctx.channel());
    }
  }

  /**
   * A handshake does not say whom the caller wants. It hangs up without another byte if the answer
   * shows another node or a wrong certificate, or if it has given up. Such a call must not replace
   * the connection that the same peer uses.
   */
  @Override
  void firstUse(ChannelHandlerContext ctx) {
    inboundConnections.lobby().leave(ctx.channel());
    if (peer != null && !inboundConnections.peerIn(call)) {
      stopReading();
      ctx.close();
    }
  }

  /** A caller that may not learn the name of this node may not write its own into the log. */
  private static String caller(Handshake.Hello hello, Handshake.Answer answer) {
    return hello.client() ? "a client" : answer.id().isEmpty() ? "a node" : "node " + hello.id();
  }

  private void refuse(ChannelHandlerContext ctx, String caller, String reason, byte[] answer) {
    String line = "refuses " + caller + " from " + ctx.channel().remoteAddress() + ": " + reason;
    if (KnownError.of(reason) == KnownError.NOT_A_MEMBER) {
      // A new member may learn of its era before this node does. The caller warns if that lasts.
      inboundConnections.log().info("unknown", caller + host(ctx), line);
    } else {
      inboundConnections.log().warn("refused", caller + host(ctx), line);
    }
    stopReading();
    ctx.writeAndFlush(Unpooled.wrappedBuffer(answer)).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  void fault(ChannelHandlerContext ctx, String reason) {
    inboundConnections.log().warn("fault", who() + host(ctx),
        closing(ctx, reason) + (handshakeDone() ? ""
        : ". If this address should connect, correct its configuration, such as its"
                + " synod.transport; otherwise let a firewall"
            + " protect the port"));
  }

  @Override
  void silence(ChannelHandlerContext ctx, String reason) {
    inboundConnections.log().info("silence", who() + host(ctx), closing(ctx, reason));
  }

  private String closing(ChannelHandlerContext ctx, String reason) {
    return "closes the connection of " + who() + " from " + ctx.channel().remoteAddress() + ": "
        + reason;
  }

  private String who() {
    return peer != null ? "node " + peer
        : client != null ? "a client" : "a program that is no node or client of this cluster";
  }

  private static String host(ChannelHandlerContext ctx) {
    return ctx.channel().remoteAddress() instanceof InetSocketAddress address
        ? address.getHostString() : "";
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) throws Exception {
    if (peer != null) {
      inboundConnections.peerOut(call);
    } else if (client != null) {
      inboundConnections.hasRoomFor(-unfinished, 0);
      inboundConnections.clientGone();
      inboundConnections.clients().onClientClosed(client);
    }
    super.channelInactive(ctx);
  }
}
