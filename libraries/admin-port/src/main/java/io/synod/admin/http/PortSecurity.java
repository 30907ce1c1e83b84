package io.synod.admin.http;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.synod.api.host.Host;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.Settings;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.security.Accounts;
import io.synod.security.ClientCertificate;
import io.synod.security.Keys;
import io.synod.security.Role;
import io.synod.security.SecuritySettings;
import io.synod.transport.pipeline.TlsPort;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The certificate and the users of the Redis port or the admin port. Thread-safe. */
public final class PortSecurity implements AutoCloseable {
  private static final int MEMBERS_MILLIS = 250;
  private static final int FIRST_STATUS_SECONDS = 5;

  private final Optional<Node> node;
  private final Optional<Host> host;
  private final Optional<Keys> keys;
  private final Optional<TlsPort> tlsPort;
  private final Optional<Accounts> accounts;
  private volatile NodeStatus status;

  /** For a port of this node. Without a node, only the certificates of users give a role. */
  public PortSecurity(Optional<Node> node, Settings settings) {
    this(node, Optional.empty(), settings);
  }

  /** For a port of this host, at which the hosts of its cluster count as members. */
  public PortSecurity(Host host, Settings settings) {
    this(Optional.empty(), Optional.of(host), settings);
  }

  private PortSecurity(Optional<Node> node, Optional<Host> host, Settings settings) {
    String id = settings.get(RuntimeSettings.NODE);
    this.node = node;
    this.host = host;
    this.keys = id.isEmpty() ? Keys.of(settings) : Keys.ofNode(settings, id, Keys.Reports.NONE);
    this.tlsPort = keys.map(
        own -> new TlsPort(own, Keys::serverForPasswords, SecuritySettings.isMixed(settings)));
    this.accounts = Accounts.of(settings);
  }

  /** Follows the files, and the members until {@code timer} ends. Blocks until it knows them. */
  public void start(ScheduledExecutorService timer) {
    keys.ifPresent(Keys::follow);
    if (keys.isPresent() && node.isPresent()) {
      askForMembers().completeOnTimeout(null, FIRST_STATUS_SECONDS, TimeUnit.SECONDS).join();
      timer.scheduleWithFixedDelay(
          this::askForMembers, MEMBERS_MILLIS, MEMBERS_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** The last known members remain while the node does not answer. */
  private CompletableFuture<Void> askForMembers() {
    return node.orElseThrow().status().thenAccept(now -> status = now)
        .exceptionally(failure -> null).toCompletableFuture();
  }

  /** Adds TLS to a new connection, if the port has a certificate. */
  public void secure(Channel channel) {
    secure(channel, () -> {});
  }

  /** See {@link TlsPort#secure(Channel, Runnable)}. */
  public void secure(Channel channel, Runnable served) {
    tlsPort.ifPresent(port -> port.secure(channel, served));
  }

  /** The users with a password. */
  public Optional<Accounts> accounts() {
    return accounts;
  }

  /** The certificate with which a client has identified itself in the handshake. */
  public static Optional<ClientCertificate> certificateOf(Channel channel) {
    return Optional.ofNullable(channel.pipeline().get(SslHandler.class))
        .map(tls -> ClientCertificate.ofPeer(tls.engine().getSession()))
        .filter(certificate -> !certificate.names().isEmpty());
  }

  /** The role that a certificate gives at this moment. */
  public Optional<Role> roleOf(ClientCertificate certificate) {
    return certificate.role(accounts, this::isMember);
  }

  private boolean isMember(String id) {
    if (host.isPresent()) {
      return host.get().name().name().equals(id)
          || host.get().hosts().stream().anyMatch(other -> other.name().name().equals(id));
    }
    NodeStatus known = status;
    return known != null && (known.node().name().equals(id)
        || ClientCertificate.isMember(id, known.configuration()));
  }

  @Override
  public void close() {
    keys.ifPresent(Keys::stopFollowing);
    accounts.ifPresent(Accounts::close);
  }
}
