package io.synod.transport.netty;

import io.netty.channel.Channel;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.plugin.Plugins;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.Transport;
import io.synod.codec.handshake.Admission;
import io.synod.codec.handshake.Handshake;
import io.synod.security.ClientCertificate;
import io.synod.security.ClientRoles;
import io.synod.security.Descriptors;
import io.synod.security.Identity;
import io.synod.security.OfferedKeys;
import io.synod.security.TlsMode;
import io.synod.transport.pipeline.Lobby;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The checks of the handshake and the limits on connections, shared by all inbound connections of a
 * node. Any thread.
 */
final class InboundConnections {
  /** A peer that is refused calls again after at most one of the longest pauses. */
  private static final int REMEMBERED_PAUSES = 5;

  /**
   * Who may connect.
   *
   * @param peerTransport the transport on which peers must call, if this one is for clients only
   */
  record Policy(TlsMode tls, Optional<String> peerTransport, Optional<OfferedKeys> keys) {}

  /** An accepted connection of a peer; later handshakes have higher numbers. */
  record PeerCall(Handshake.Hello hello, Channel channel, long number) {}

  private final Policy policy;
  /** When peers have last called although they must use another transport. */
  private final Map<String, Long> misdirectedAt = new ConcurrentHashMap<>();
  private final Plugins.LocalEndpoint endpoint;
  private final Admission admission;
  private final NettyLimits limits;
  private final Transport.PeerReceiver peers;
  private final ClientReceiver clients;
  private final RateLimitedLog log;
  private final Map<String, PeerCall> inUse = new ConcurrentHashMap<>();
  private final Map<String, PeerCall> sidesInUse = new ConcurrentHashMap<>();
  private final AtomicLong calls = new AtomicLong();
  /** The peers whose last handshake had no common version, with the reason. */
  private final Map<String, String> incompatible = new ConcurrentHashMap<>();
  private final Lobby lobby;
  private final Descriptors.Quota clientCount;
  private final AtomicLong unfinished = new AtomicLong();

  InboundConnections(
      Plugins.LocalEndpoint endpoint, NettyLimits limits, Transport.PeerReceiver peers,
      ClientReceiver clients, RateLimitedLog log, Set<String> known, Policy policy,
      Admission admission) {
    this.admission = admission;
    this.policy = policy;
    this.endpoint = endpoint;
    this.limits = limits;
    this.lobby = new Lobby(limits.maxConnections());
    this.clientCount = Descriptors.ofProcess().quota(limits.maxConnections());
    this.peers = peers;
    this.clients = clients;
    this.log = log;
    admission.known(known);
  }

  Transport.PeerReceiver peers() {
    return peers;
  }

  ClientReceiver clients() {
    return clients;
  }

  Policy policy() {
    return policy;
  }

  NettyLimits limits() {
    return limits;
  }

  RateLimitedLog log() {
    return log;
  }

  /**
   * Replaces the set of nodes that may send. Closes connections of other nodes, unless all may
   * send.
   */
  void known(Set<String> ids) {
    admission.known(ids);
    incompatible.keySet().retainAll(ids);
    misdirectedAt.keySet().retainAll(ids);
    closeOthers();
  }

  /** Whether nodes outside this set may send, too. */
  void listenToAll(boolean all) {
    admission.listenToAll(all);
    closeOthers();
  }

  private void closeOthers() {
    Stream.concat(inUse.values().stream(), sidesInUse.values().stream())
        .filter(call -> !admission.admits(call.hello().id()))
        .forEach(call -> call.channel().close());
  }

  private Map<String, PeerCall> tableOf(PeerCall call) {
    return call.hello().side() ? sidesInUse : inUse;
  }

  /** The connections that have not finished their handshake. */
  Lobby lobby() {
    return lobby;
  }

  void clientGone() {
    clientCount.release();
  }

  /**
   * Counts {@code more} bytes of unfinished messages of clients. False if there are too many of
   * them, and this client, which now has {@code held} of them, has more than its share.
   */
  boolean hasRoomFor(int more, int held) {
    long all = unfinished.addAndGet(more);
    return all <= limits.clientQueue()
        || held <= limits.clientQueue() / Math.max(1, clientCount.taken());
  }

  /**
   * The answer to a handshake; counts a client that is accepted.
   *
   * @param caller whom the caller's certificate names; empty without TLS
   */
  Handshake.Answer answer(Handshake.Hello hello, Optional<ClientCertificate> caller) {
    if (caller.isEmpty() && policy.tls() == TlsMode.ON) {
      return Handshake.Answer.anonymous(Mismatch.ONLY_TLS);
    }
    int version = Math.min(hello.maxVersion(), Handshake.MAX_VERSION);
    String refusal = refusal(hello, version);
    if (refusal.isEmpty()) {
      refusal = caller.map(certificate -> refusal(hello, certificate)).orElse("");
    }
    if (refusal.isEmpty() && !hello.client()) {
      refusal = admission.refusalOfNamesake(hello);
    }
    if (refusal.isEmpty() && hello.client() && !clientCount.take()) {
      refusal = clientCount.refusal(NettySettings.MAX_CONNECTIONS.key() + " = "
          + limits.maxConnections() + " clients are connected already");
    }
    return admission.answer(version, limits.maxFrame(), refusal);
  }

  /** Only for a node with certificates. */
  ClientRoles roles() {
    return policy.keys().orElseThrow().roles();
  }

  private String refusal(Handshake.Hello hello, ClientCertificate caller) {
    if (hello.client()) {
      return roles().roleOf(caller, clients).isEmpty() ? caller.refusal() : "";
    }
    Identity claimed = Identity.node(hello.id());
    return caller.names().contains(claimed) ? ""
        : "the certificate of the caller is not that of " + hello.id() + ": it has no name "
            + claimed.uri();
  }

  private String refusal(Handshake.Hello hello, int version) {
    if (version < Math.max(hello.minVersion(), Handshake.MIN_VERSION)) {
      return otherRelease(hello);
    }
    Optional<String> wrongAddress = admission.wrongAddress(hello);
    if (wrongAddress.isPresent() || hello.client()) {
      return wrongAddress.orElse("");
    }
    if (policy.peerTransport().isPresent()) {
      if (admission.knows(hello.id())) {
        misdirectedAt.put(hello.id(), System.nanoTime());
      }
      return otherTransport(hello.id());
    }
    return admission.refusalOfPeer(hello, inUse.containsKey(hello.id()));
  }

  private String otherTransport(String caller) {
    return Mismatch.transports(endpoint.self(), policy.peerTransport().orElseThrow(), caller);
  }

  /** The refusal of a caller without a common version. */
  private String otherRelease(Handshake.Hello hello) {
    boolean peer = !hello.client() && admission.knows(hello.id())
        && hello.cluster().equals(endpoint.cluster());
    String releases = Release.current()
        .cannotTalk(endpoint.self(), peer ? hello.id() : "the caller", hello.release())
        + ". Upgrade the older one (docs/compatibility.md)";
    if (peer) {
      incompatible.put(hello.id(), releases);
    }
    return "it speaks protocol versions " + Handshake.MIN_VERSION + " to " + Handshake.MAX_VERSION
        + ", the caller " + hello.minVersion() + " to " + hello.maxVersion() + "; " + releases;
  }

  Optional<String> incompatibility(NodeId peer) {
    long remembered =
        TimeUnit.MILLISECONDS.toNanos(REMEMBERED_PAUSES * limits.reconnectMaxMillis());
    return Optional.ofNullable(incompatible.get(peer.name()))
        .or(() -> Optional.ofNullable(misdirectedAt.get(peer.name()))
            .filter(at -> System.nanoTime() - at < remembered)
            .map(at -> otherTransport(peer.name())));
  }

  PeerCall accepted(Handshake.Hello hello, Channel channel) {
    incompatible.remove(hello.id());
    return new PeerCall(hello, channel, calls.incrementAndGet());
  }

  /**
   * The peer has begun to use this connection; false if it must be closed. Only the newest one
   * counts: an older one remains from a network failure.
   */
  boolean peerIn(PeerCall call) {
    String id = call.hello().id();
    PeerCall other = tableOf(call).putIfAbsent(id, call);
    if (other != null) {
      if (other.number() > call.number()
          || !admission.refusalOfPeer(call.hello(), true).isEmpty()
          || !admission.refusalOfNamesake(call.hello()).isEmpty()) {
        return false;
      }
      if (!tableOf(call).replace(id, other, call)) {
        return peerIn(call);
      }
      other.channel().close();
    }
    if (!call.hello().side()) {
      admission.names().calledBy(call.hello(), call.channel()::isActive);
    }
    // If the set of peers changed after the handshake was checked, that change has not closed this
    // channel.
    return admission.admits(id);
  }

  /** The connection that the peer has opened, on which this node otherwise sends only pings. */
  Optional<Channel> channelOf(NodeId peer) {
    return Optional.ofNullable(inUse.get(peer.name())).map(PeerCall::channel);
  }

  void peerOut(PeerCall call) {
    tableOf(call).remove(call.hello().id(), call);
  }
}
