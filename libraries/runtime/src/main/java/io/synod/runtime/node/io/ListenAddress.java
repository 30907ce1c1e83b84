package io.synod.runtime.node.io;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.security.NetworkNames;
import io.synod.security.SafeLog;
import io.synod.security.SecuritySettings;
import io.synod.storage.file.DirectoryLock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Finds the address on which a node or host listens, before it touches its store. */
public final class ListenAddress {
  private static final SafeLog LOG = SafeLog.of(ListenAddress.class);
  /** Another transport may mean anything by its address. */
  private static final Set<String> WITH_TCP_PORT = Set.of("netty", "shm");
  private static final String ALL = "0.0.0.0";
  /** A name server and the JDK remember an unknown name for up to 30 and 10 seconds. */
  private static final Duration FOR_NAME = Duration.ofSeconds(45);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

  private final NodeConfig config;
  private final boolean requiresTls;
  private final PeerAddress wanted;
  private final Names names;

  /** The name service; blocks. */
  interface Names {
    Optional<InetAddress> addressOf(String host);
  }

  ListenAddress(NodeConfig config, boolean requiresTls, Names names) {
    this.config = config;
    this.requiresTls = requiresTls;
    this.wanted = config.listen();
    this.names = names;
  }

  /**
   * The address for the transport, which could be bound a moment ago. Blocks.
   *
   * @throws StorageException if the port is taken by a process that has this data directory
   */
  public static PeerAddress free(NodeConfig config) throws StorageException, TransportException {
    if (!WITH_TCP_PORT.contains(
        config.module(Slot.TRANSPORT, Plugins.TransportPlugin.class).name())) {
      return config.listen();
    }
    ListenAddress listen = new ListenAddress(config, SecuritySettings.hasKeys(config.settings())
        && !SecuritySettings.isMixed(config.settings()), ListenAddress::lookUp);
    PeerAddress address = listen.choose();
    try (Socket probe = new Socket()) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(address.host(), address.port()));
    } catch (IOException e) {
      DirectoryLock.refuseIfTaken(config.data());
      throw listen.failure(e.getMessage() + "; give it a free address of this machine", e);
    }
    return address;
  }

  static Optional<InetAddress> lookUp(String host) {
    try {
      return Optional.of(InetAddress.getByName(host));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /** Other machines may know a name by another address than this one, as on Debian. */
  PeerAddress choose() throws TransportException {
    if (!NetworkNames.isSharedName(wanted.host())) {
      return wanted;
    }
    Optional<InetAddress> found = names.addressOf(wanted.host());
    if (found.filter(address -> !address.isLoopbackAddress()).isPresent()
        || isDeliberate(found) || isPortShared(found)) {
      return at(found);
    }
    String fact = wanted.host() + found.map(address -> " is the loopback address "
        + address.getHostAddress() + " on this machine").orElse(" does not resolve yet");
    if (requiresTls) {
      LOG.info("[{}] {}, so the port with TLS is open on all addresses", config.node(), fact);
      return new PeerAddress(ALL, wanted.port());
    }
    LOG.warn("[{}] {}, so other machines cannot reach this one. The port does not require TLS, and"
        + " is not opened wider unless you set {} = {}:{}", config.node(), fact,
        RuntimeSettings.LISTEN.key(), ALL, wanted.port());
    return at(found);
  }

  /** A name in {@code synod.listen} may lead to loopback on purpose, as behind a proxy. */
  private boolean isDeliberate(Optional<InetAddress> own) {
    return !config.settings().get(RuntimeSettings.LISTEN).isEmpty()
        && own.filter(address -> !NetworkNames.standsForMachine(address)).isPresent();
  }

  /** Whether another member has this port on another loopback address of this machine. */
  private boolean isPortShared(Optional<InetAddress> own) {
    return config.members().values().stream()
        .filter(other -> other.port() == wanted.port() && !other.equals(wanted))
        .map(other -> lookUpBriefly(other.host())).toList().stream().map(CompletableFuture::join)
        .filter(other -> !other.equals(own))
        .flatMap(Optional::stream).anyMatch(InetAddress::isLoopbackAddress);
  }

  /** A name of this machine resolves at once, and a slow name must not delay the start. */
  private CompletableFuture<Optional<InetAddress>> lookUpBriefly(String host) {
    return CompletableFuture.supplyAsync(() -> names.addressOf(host), task -> {
      Thread thread = new Thread(task, "synod-" + config.node() + "-names");
      thread.setDaemon(true);
      thread.start();
    }).completeOnTimeout(Optional.empty(), 1, TimeUnit.SECONDS);
  }

  private PeerAddress at(Optional<InetAddress> found) throws TransportException {
    InetAddress address = found.isPresent() ? found.get() : awaitName();
    return new PeerAddress(address.getHostAddress(), wanted.port());
  }

  private InetAddress awaitName() throws TransportException {
    LOG.warn("[{}] waits up to {} s for its name {}", config.node(), FOR_NAME.toSeconds(),
        wanted.host());
    long began = System.nanoTime();
    while (System.nanoTime() - began < FOR_NAME.toNanos()) {
      Optional<InetAddress> found = names.addressOf(wanted.host());
      if (found.isPresent()) {
        return found.get();
      } else if (Thread.currentThread().isInterrupted()) {
        throw failure("it was interrupted while it waited for that name", null);
      }
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
    }
    throw failure("the name has not resolved for " + FOR_NAME.toSeconds() + " s; correct it, or"
        + " the name service", new UnknownHostException(wanted.host()));
  }

  private TransportException failure(String why, Exception cause) {
    return new TransportException(
        "node " + config.node() + " cannot listen at " + wanted + ": " + why, cause);
  }
}
