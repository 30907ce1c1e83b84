package io.synod.client;

import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.security.SecuritySettings;
import io.synod.security.TlsManagers;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

/** Configures and starts a {@link SynodClient}. Not for use by several threads at once. */
public final class SynodClientBuilder {
  private final String cluster;
  private final List<PeerAddress> nodes = new ArrayList<>();
  private Settings settings = Settings.DEFAULTS;
  private Optional<TlsManagers> tls = Optional.empty();
  private String transportName = "netty";
  private ClientTransport transport;
  private Optional<Executor> executor = Optional.empty();
  // The nonces of all clients of a cluster must differ, whenever and wherever the clients start.
  private RandomGenerator random = new SecureRandom();

  SynodClientBuilder(String cluster) {
    this.cluster = cluster;
  }

  /**
   * Adds a node, as {@code host:port}. The client connects to one node at a time: to one of these,
   * or to a member that one of them has named ({@link ClientSettings#LEARN_MEMBERS}).
   */
  public SynodClientBuilder node(String hostPort) {
    nodes.add(PeerAddress.parse(hostPort));
    return this;
  }

  /** Adds nodes. */
  public SynodClientBuilder nodes(List<PeerAddress> more) {
    nodes.addAll(more);
    return this;
  }

  /** Values for the keys of {@link ClientSettings} and of the transport. */
  public SynodClientBuilder settings(Settings settings) {
    this.settings = settings;
    return this;
  }

  /**
   * The directory with the client's certificate, as {@code synod keys user} creates it. Needed if
   * the nodes have certificates. Call it after {@link #settings}, which it adds to.
   */
  public SynodClientBuilder keys(Path directory) {
    settings = settings.with(SecuritySettings.KEYS, directory.toString());
    return this;
  }

  /**
   * Uses TLS with the application's managers instead of {@link #keys}. Of each array, the first
   * manager for X.509 counts. The key manager must have a certificate that names a user by a URI
   * such as {@code synod:write:alice}. Both are asked again for new connections. They have no
   * effect on a transport that is passed as an object.
   *
   * @throws IllegalArgumentException if an array is null, or has no manager for X.509
   */
  public SynodClientBuilder tls(KeyManager[] keyManagers, TrustManager[] trustManagers) {
    tls = Optional.of(TlsManagers.of(keyManagers, trustManagers));
    return this;
  }

  /** The name of the transport plugin; {@code netty} by default. */
  public SynodClientBuilder transport(String name) {
    this.transportName = name;
    return this;
  }

  /** A transport that the client uses and does not close. */
  public SynodClientBuilder transport(ClientTransport transport) {
    this.transport = transport;
    return this;
  }

  /** The executor on which stages complete. By default the client has threads for that. */
  public SynodClientBuilder executor(Executor executor) {
    this.executor = Optional.of(executor);
    return this;
  }

  SynodClientBuilder random(RandomGenerator random) {
    this.random = random;
    return this;
  }

  /** Starts the client without waiting for a connection. Requests wait until there is one. */
  public SynodClient build() {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException(
          "a client of cluster '" + cluster + "' needs the address of at least one node");
    }
    if (transport != null) {
      return SynodClient.start(this, transport, false);
    }
    Settings all = tls.map(managers -> managers.addedTo(settings)).orElse(settings);
    return SynodClient.start(this, ClientTransports.open(transportName, cluster, all), true);
  }

  String cluster() {
    return cluster;
  }

  List<PeerAddress> nodes() {
    return nodes;
  }

  Settings settings() {
    return settings;
  }

  Optional<Executor> executor() {
    return executor;
  }

  RandomGenerator random() {
    return random;
  }
}
