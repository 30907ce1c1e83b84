package io.synod.transport.netty;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.synod.codec.handshake.Handshake;
import io.synod.security.Identity;
import java.nio.ByteBuffer;

/** The dialling side of a connection: sends its handshake, then waits until it is accepted. */
final class OutboundConnection extends FrameReader {
  private final Handshake.Hello hello;
  private final Caller caller;

  /** The owner of the connection; called on its event loop. */
  interface Caller {
    /** The other side has answered the handshake, whether it accepts the connection or not. */
    default void answered(Handshake.Answer answer) {}

    /** Says why the connection must not be used, given the answer; empty if it may be used. */
    String rejectionReason(Handshake.Answer answer);

    /** The other side has accepted the connection, which may be used now. */
    void welcomed(ChannelHandlerContext ctx, Handshake.Answer answer);

    /** The other side has sent a frame. */
    void frame(ByteBuffer bytes) throws Exception;

    /** This many bytes of an incomplete frame have arrived. */
    default void holds(int bytes) {}

    /** The connection will be closed because of this problem. */
    void fault(String reason);

    /** The connection will be closed because the other side sends nothing. */
    void silence(String reason);

    /** The connection is closed. */
    void gone();
  }

  OutboundConnection(NettyLimits limits, Handshake.Hello hello, Caller caller) {
    super(limits);
    this.hello = hello;
    this.caller = caller;
  }

  boolean isOfPeer() {
    return !hello.client();
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) throws Exception {
    super.channelActive(ctx);
    ctx.writeAndFlush(Unpooled.wrappedBuffer(hello.frame()), ctx.voidPromise());
  }

  @Override
  void frame(ChannelHandlerContext ctx, ByteBuffer bytes) throws Exception {
    if (handshakeDone()) {
      caller.frame(bytes);
      return;
    }
    Handshake.Answer answer = Handshake.Answer.read(bytes);
    caller.answered(answer);
    String rejectionReason =
        answer.refusal().isEmpty() ? caller.rejectionReason(answer) : answer.refusal();
    if (rejectionReason.isEmpty() && !isCertified(ctx, answer.id())) {
      rejectionReason = "the certificate there is not that of " + answer.id() + ": it has no name "
          + Identity.node(answer.id()).uri();
    }
    if (rejectionReason.isEmpty()) {
      handshakeDone(ctx);
      caller.welcomed(ctx, answer);
    } else {
      end(ctx, rejectionReason);
    }
  }

  @Override
  void holds(ChannelHandlerContext ctx, int bytes) {
    caller.holds(bytes);
  }

  private static boolean isCertified(ChannelHandlerContext ctx, String id) {
    return Network.sessionOf(ctx.channel())
        .map(session -> Identity.ofPeer(session).contains(Identity.node(id))).orElse(true);
  }

  @Override
  void fault(ChannelHandlerContext ctx, String reason) {
    caller.fault(reason);
  }

  @Override
  void silence(ChannelHandlerContext ctx, String reason) {
    caller.silence(reason);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) throws Exception {
    super.channelInactive(ctx);
    caller.gone();
  }
}
