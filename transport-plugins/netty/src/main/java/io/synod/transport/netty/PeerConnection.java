package io.synod.transport.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.synod.api.message.KnownError;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.transport.MessageCodec.MalformedException;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.handshake.Handshake;
import io.synod.codec.handshake.NameHolders;
import io.synod.security.TlsMode;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;

/**
 * The connection that this node opens to one peer. It is created when first needed and then kept.
 * While the peer is away, the node retries with growing pauses. One event loop uses all fields,
 * except the count of waiting bytes and {@link #takes}, which the node's loop reads.
 *
 * <p>During a connection attempt, messages wait for the connection. During the pauses they are
 * dropped, so that a peer that comes back does not receive many outdated messages.
 *
 * <p>When a connection that has lasted ends, the next attempt follows at once. If the peer's port
 * refuses it, the node learns quickly that the peer is down.
 *
 * <p>In the mode {@link TlsMode#MIXED}, an attempt with TLS that gets no answer is followed at once
 * by one without TLS.
 */
final class PeerConnection {
  /**
   * A warning is logged after this many of the longest pauses. A restart takes less time and needs
   * no attention.
   */
  private static final int WORTH_A_WARNING = 10;

  /** A process that ends may close its port after its connections, so one probe is too few. */
  private static final int PROBES = 3;

  private enum State { IDLE, CONNECTING, CONNECTED, PAUSING, CLOSED }

  /** What this connection finds out about the peer; called on its event loop. */
  interface Listener {
    /** The id that this node shows. */
    ClusterId cluster();

    NameHolders names();

    /** The peer has sent a message ahead of those on its own connection. */
    void ahead(NodeId peer, ByteBuffer bytes) throws MalformedException;

    /** From where the peer has opened its own connection, while that lasts. */
    Optional<InetAddress> callerAddress(NodeId peer);

    /** The port of the peer, which has accepted a connection before, has refused one. */
    void refused(NodeId peer);
  }

  private final Listener listener;
  private final Plugins.LocalEndpoint endpoint;
  private final NodeId peer;
  private final NettyConnector connector;
  private final EventLoop loop;
  private final RateLimitedLog log;
  private final TlsMode tls;
  private final Backoff backoff;
  private final long warnAfterNanos;
  private final AtomicLong waiting = new AtomicLong();
  private final List<FrameBatch> pending = new ArrayList<>();
  private PeerAddress address;
  private volatile boolean takes = true;
  private volatile int maxFrame;
  private volatile Optional<String> mismatch = Optional.empty();
  private volatile Optional<NameClash> nameClash = Optional.empty();
  private State state = State.IDLE;
  private Channel channel;
  private boolean isPlain;
  private int attempt;
  /** The number of the first attempt after the last one that has reached the peer. */
  private int afterWelcome;
  /** When the peer has last accepted a connection at its present address. */
  private OptionalLong welcomedAt = OptionalLong.empty();
  /** How many of the next attempts neither pause nor wait for a message. */
  private int probes;
  /** When the connection was lost, or when the first attempt failed. */
  private OptionalLong awaySince = OptionalLong.empty();

  PeerConnection(
      Plugins.LocalEndpoint endpoint, NodeId peer, PeerAddress address, NettyConnector connector,
      EventLoop loop, RateLimitedLog log, TlsMode tls, Listener listener) {
    this.listener = listener;
    this.tls = tls;
    this.endpoint = endpoint;
    this.peer = peer;
    this.address = address;
    this.connector = connector;
    this.loop = loop;
    this.log = log;
    NettyLimits limits = connector.limits();
    this.backoff = new Backoff(limits.reconnectMinMillis(), limits.reconnectMaxMillis());
    this.maxFrame = limits.maxFrame();
    this.warnAfterNanos =
        TimeUnit.MILLISECONDS.toNanos(WORTH_A_WARNING * limits.reconnectMaxMillis());
  }

  /** Whether queued messages may reach the peer. Any thread. */
  boolean takes() {
    return takes;
  }

  /** The largest frame that both sides accept, in bytes; any thread. */
  int maxFrame() {
    return maxFrame;
  }

  /** Why the last attempt failed, if transports, TLS or clusters do not fit; any thread. */
  Optional<String> mismatch() {
    return mismatch;
  }

  /** Present if the peer has refused the last attempt for this node's name; any thread. */
  Optional<NameClash> nameClash() {
    return nameClash;
  }

  /** Bytes queued and not yet with the operating system; any thread. */
  AtomicLong waiting() {
    return waiting;
  }

  /** Sends the frames, or keeps them during a connection attempt, or drops them. */
  void write(FrameBatch batch) {
    if (batch.isBegun() && state != State.CONNECTED) {
      drop(batch); // another connection must not begin in the middle of a frame
      return;
    }
    if (state == State.IDLE) {
      dial(connector, Optional.empty());
    }
    if (state == State.CONNECTED) {
      writeOut(batch);
    } else if (state == State.CONNECTING) {
      pending.add(batch);
    } else {
      drop(batch);
    }
  }

  /**
   * Removes from the batch what the socket takes at once, if no bytes wait before it and none must
   * be encrypted. Any thread, while the event loop does not run.
   */
  void writeDirectly(FrameBatch batch) {
    if (state == State.CONNECTED && isPlain && Sockets.isDrained(channel)) {
      waiting.addAndGet(-batch.writeDirectly(channel));
    }
  }

  private void writeOut(FrameBatch batch) {
    long size = batch.size();
    batch.writeTo(channel).addListener(done -> waiting.addAndGet(-size));
  }

  private void drop(FrameBatch batch) {
    waiting.addAndGet(-batch.size());
    batch.release();
  }

  private void dropPending() {
    pending.forEach(this::drop);
    pending.clear();
  }

  /** The peer has this address from now on. */
  void moved(PeerAddress to) {
    if (!to.equals(address)) {
      address = to;
      listener.names().moved(peer);
      welcomedAt = OptionalLong.empty();
      backoff.reset();
      if (channel != null) {
        channel.close();
      }
    }
  }

  void close() {
    state = State.CLOSED;
    takes = false;
    dropPending();
    if (channel != null) {
      channel.close();
    }
  }

  private void dial(NettyConnector through, Optional<String> tlsFailure) {
    state = State.CONNECTING;
    takes = true;
    Call call = new Call(address, tlsFailure);
    Handshake.Hello hello = Handshake.Hello.ofPeer(
        endpoint, connector.limits().maxFrame(), listener.cluster(), listener.names().run());
    // The try without TLS belongs to the same attempt, or it would always meet the next address.
    int number = tlsFailure.isPresent() ? attempt - 1 : attempt++;
    // Behind a gateway the caller's address leads nowhere, so the name gets the first try.
    Optional<InetAddress> caller =
        number == afterWelcome ? Optional.empty() : listener.callerAddress(peer);
    through.dial(address, new Network.Attempt(number, caller), loop,
        () -> new OutboundConnection(connector.limits(), hello, call), call::connected);
  }

  private boolean isAwayForLong() {
    long now = System.nanoTime();
    long since = awaySince.orElse(now);
    awaySince = OptionalLong.of(since);
    return now - since >= warnAfterNanos;
  }

  private void unreachable(PeerAddress called, Throwable failure) {
    // An unknown name does not mean that the peer is restarting.
    if (isAwayForLong() || failure instanceof UnknownHostException) {
      log.warn("unreachable", peer, "no connection from " + endpoint.self() + " to " + peer + " at "
          + called + " (" + NettyConnector.why(failure) + "). Start " + peer
          + " if it is down, else check"
          + " the address and the network; if it is gone for good, replace or remove it");
    }
  }

  private void pause() {
    channel = null;
    dropPending();
    if (state == State.CONNECTED && hasLasted()) {
      probes = PROBES;
    }
    if (state != State.CLOSED) {
      state = State.PAUSING;
      takes = false;
      long millis = probes > 0 ? 2L * (PROBES - probes) : backoff.nextMillis();
      loop.schedule(this::resume, millis, TimeUnit.MILLISECONDS);
    }
  }

  /** Otherwise a peer that closes each connection would be called without a pause. */
  private boolean hasLasted() {
    return welcomedAt.isPresent() && System.nanoTime() - welcomedAt.getAsLong()
        >= TimeUnit.MILLISECONDS.toNanos(connector.limits().reconnectMinMillis());
  }

  private void resume() {
    if (state == State.PAUSING && probes > 0 && !loop.isShuttingDown()) {
      probes--;
      dial(connector, Optional.empty());
    } else if (state == State.PAUSING) {
      state = State.IDLE; // The next message starts a connection attempt, if there is one.
      takes = true;
    }
  }

  /** One connection attempt and the resulting connection. */
  private final class Call implements OutboundConnection.Caller {
    private final PeerAddress called;

    /** Why this attempt is made without TLS, although the node has certificates. */
    private final Optional<String> tlsFailure;
    /** The reason for an attempt without TLS if this one ends now; empty if none may follow. */
    private Optional<String> fallback;
    private Optional<NameClash> clash = Optional.empty();
    private Optional<String> otherCluster = Optional.empty();

    Call(PeerAddress called, Optional<String> tlsFailure) {
      this.tlsFailure = tlsFailure;
      this.fallback = tls == TlsMode.MIXED && tlsFailure.isEmpty()
          ? Optional.of("it has closed the connection during the TLS handshake") : Optional.empty();
      this.called = called;
    }

    void connected(Channel made, Throwable failure) {
      if (failure instanceof SSLException) { // of a network that has its own TLS
        report(NettyConnector.why(failure));
        pause();
      } else if (failure != null) {
        mismatch = Optional.empty();
        nameClash = Optional.empty();
        unreachable(called, failure);
        pause();
        if (welcomedAt.isPresent() && called.equals(address) && Network.isRefusal(failure)) {
          listener.refused(peer);
        }
      } else if (state == State.CLOSED || !called.equals(address)) {
        made.close();
      } else if (made.isActive()) {
        channel = made;
      }
    }

    @Override
    public void answered(Handshake.Answer answer) {
      clash = answer.nameClash(peer);
      otherCluster = answer.mismatch(peer, endpoint.self(), listener.cluster());
      fallback = Optional.empty();
    }

    @Override
    public String rejectionReason(Handshake.Answer answer) {
      return answer.unlessFrom(peer);
    }

    @Override
    public void welcomed(ChannelHandlerContext ctx, Handshake.Answer answer) {
      if (state != State.CONNECTING || !called.equals(address)) {
        ctx.close();
        return;
      }
      channel = ctx.channel();
      isPlain = ctx.pipeline().get(SslHandler.class) == null;
      maxFrame = Math.min(connector.limits().maxFrame(), answer.maxFrame());
      state = State.CONNECTED;
      mismatch = otherCluster;
      nameClash = clash;
      listener.names().reached(answer, channel::isActive);
      tlsFailure.ifPresent(why ->
          log.warn("plain", peer, "sends to " + peer + " at " + called + " without TLS: " + why));
      backoff.reset();
      probes = 0;
      afterWelcome = attempt;
      welcomedAt = OptionalLong.of(System.nanoTime());
      awaySince = OptionalLong.empty();
      if (pending.isEmpty()) {
        FrameReader.ping(ctx); // the peer counts the connection from its first use
      }
      pending.forEach(PeerConnection.this::writeOut);
      pending.clear();
    }

    @Override
    public void frame(ByteBuffer bytes) throws MalformedException {
      listener.ahead(peer, bytes);
    }

    @Override
    public void fault(String reason) {
      KnownError error = KnownError.of(reason);
      if (fallback.isPresent()) {
        fallback = Optional.of(error == KnownError.TLS_UNKNOWN ? "it has no synod.keys" : reason);
        return;
      }
      // If the peer requires TLS, the first attempt shows what is wrong.
      report(tlsFailure.filter(why -> error == KnownError.TLS_REQUIRED).orElse(reason));
    }

    private void report(String reason) {
      KnownError error = KnownError.of(reason);
      mismatch = Optional.of(reason).filter(any -> Mismatch.explains(error))
          .map(why -> endpoint.self() + " cannot connect to " + peer + ": " + why)
          .or(() -> otherCluster);
      nameClash = clash;
      if (error != KnownError.NOT_A_MEMBER || isAwayForLong()) {
        log.warn("line", peer, "closes the connection to " + peer + " at " + called + ": "
            + reason);
      }
    }

    /** If the peer stays away, {@code unreachable} says what to do. */
    @Override
    public void silence(String reason) {
      log.info("silence", peer, "closes the connection to " + peer + " at " + called
          + ", and opens another one: " + reason);
    }

    @Override
    public void gone() {
      if (fallback.isPresent() && state == State.CONNECTING && !loop.isShuttingDown()) {
        channel = null;
        dial(connector.plain(), fallback);
      } else {
        pause();
      }
    }
  }
}
