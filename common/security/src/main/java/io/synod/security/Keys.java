package io.synod.security;

import io.synod.api.plugin.Settings;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * The certificate of this process, and the authority that it trusts. Creates the TLS side of
 * connections, always with TLS 1.3. Each handshake reads the files again, so that changed
 * certificates need no restart; if they are not valid, the earlier ones remain in use
 * ({@link KeyDirectory}). Thread-safe.
 *
 * <p>A server must have the certificate of a node. Its host name does not matter, because members
 * change their addresses.
 */
public final class Keys {
  private static final String PROTOCOL = "TLSv1.3";
  /** Preferred, unless the configuration of the JDK forbids it. */
  private static final String FASTEST = "TLS_AES_128_GCM_SHA256";
  private static final String ALIAS = "synod";
  private static final int IDLE_SECONDS = 10;

  /** Whether changed files, wrong files and the coming end of the certificate are logged. */
  public enum Reports { LOGGED, NONE }

  private final KeyDirectory directory;
  private final SSLContext context;
  private final ScheduledThreadPoolExecutor handshakes =
      new ScheduledThreadPoolExecutor(1, Keys::thread);
  private Optional<Future<?>> following = Optional.empty();

  private Keys(KeyDirectory directory, Optional<TlsManagers> managers) throws IOException {
    this.directory = directory;
    handshakes.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    handshakes.allowCoreThreadTimeOut(true);
    try {
      context = SSLContext.getInstance(PROTOCOL);
      PeerTrust trust = managers.map(TlsManagers::trust).map(PeerTrust::ofApplication)
          .orElseGet(() -> new PeerTrust(() -> current().trust()));
      context.init(new KeyManager[] {new Own()}, new TrustManager[] {trust}, null);
    } catch (GeneralSecurityException e) {
      throw new IOException("this Java does not support " + PROTOCOL, e);
    }
    // Longer than a session ticket may live (RFC 8446), so that the server sends none. Otherwise a
    // client could resume its session after its authority was removed.
    context.getServerSessionContext().setSessionTimeout(Integer.MAX_VALUE);
  }

  private static Thread thread(Runnable task) {
    Thread thread = new Thread(task, "synod-tls");
    thread.setDaemon(true);
    return thread;
  }

  /** Reads a directory. The message of the exception says which file is missing or wrong. */
  public static Keys open(Path directory) throws IOException {
    return new Keys(
        new KeyDirectory(directory, Optional.empty(), Clock.systemUTC(), true), Optional.empty());
  }

  /**
   * The keys of a configuration; empty if it has none.
   *
   * @throws IllegalArgumentException if they cannot be used
   */
  public static Optional<Keys> of(Settings settings) {
    return of(settings, Optional.empty(), Reports.LOGGED);
  }

  private static Optional<Keys> of(Settings settings, Optional<Identity> owner, Reports reports) {
    if (!SecuritySettings.hasKeys(settings)) {
      return Optional.empty();
    }
    Optional<TlsManagers> managers = TlsManagers.in(settings);
    String path = settings.get(SecuritySettings.KEYS);
    if (managers.isPresent() && !path.isEmpty()) {
      throw new IllegalArgumentException(SecuritySettings.KEYS.key() + " is set, and the"
          + " application gives its own managers for TLS: remove one of them");
    }
    KeySource source = managers.isPresent()
        ? new ManagedKeys(managers.get(), owner) : new KeySource.Directory(Path.of(path));
    try {
      return Optional.of(new Keys(
          new KeyDirectory(source, owner, Clock.systemUTC(), reports == Reports.LOGGED), managers));
    } catch (IOException e) {
      throw new IllegalArgumentException(origin(settings) + ": " + e.getMessage(), e);
    }
  }

  static String origin(Settings settings) {
    return TlsManagers.in(settings).isPresent() ? "tls(…)" : SecuritySettings.KEYS.key();
  }

  /** As {@link #of(Settings)}, but changed files count only if they name this node. */
  public static Optional<Keys> ofNode(Settings settings, String node, Reports reports) {
    return of(settings, Optional.of(Identity.node(node)), reports);
  }

  /**
   * The reason why a node with this id cannot use the keys of its configuration; empty if it can,
   * or if the configuration has none.
   */
  public static Optional<String> validationError(Settings settings, String node) {
    if (SecuritySettings.hasKeys(settings) && SecuritySettings.isNone(settings)) {
      return Optional.of(SecuritySettings.SECURITY.key() + " = none contradicts "
          + origin(settings) + ": remove one of them. To allow connections with and"
          + " without TLS during a change, choose mixed");
    }
    try {
      return ofNode(settings, node, Reports.NONE).flatMap(keys -> keys.directory.validationError())
          .map(error -> origin(settings) + ": " + error);
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** The side that connects. */
  public SSLEngine client() {
    return engine(true);
  }

  /** The side that listens to nodes and programs, all of which must have a certificate. */
  public SSLEngine server() {
    SSLEngine engine = engine(false);
    engine.setNeedClientAuth(true);
    return engine;
  }

  /** The side that listens to clients that may have a certificate, or else a password. */
  public SSLEngine serverForPasswords() {
    SSLEngine engine = engine(false);
    engine.setWantClientAuth(true);
    return engine;
  }

  private SSLEngine engine(boolean client) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(client);
    engine.setEnabledProtocols(new String[] {PROTOCOL});
    engine.setEnabledCipherSuites(Stream.of(engine.getEnabledCipherSuites())
        .sorted(Comparator.comparing(suite -> !suite.equals(FASTEST))).toArray(String[]::new));
    return engine;
  }

  /** For libraries that create connections themselves. */
  public SSLContext context() {
    return context;
  }

  /**
   * Runs the expensive steps of handshakes, so that many new connections do not delay the others.
   */
  public Executor handshakes() {
    return handshakes;
  }

  /** The files in use. */
  public KeyDirectory directory() {
    return directory;
  }

  /**
   * Reads the files every second until {@link #stopFollowing}. Without this, a port that gets no
   * new connections would miss a renewal, and have nothing to go on with after a wrong one.
   */
  public synchronized void follow() {
    stopFollowing();
    following =
        Optional.of(handshakes.scheduleWithFixedDelay(directory::refresh, 1, 1, TimeUnit.SECONDS));
  }

  /** From now on only handshakes read the files. */
  public synchronized void stopFollowing() {
    following.ifPresent(task -> task.cancel(false));
  }

  private KeyFiles current() {
    directory.refresh();
    return directory.files();
  }

  /** Shows the certificate of this process. */
  private final class Own extends X509ExtendedKeyManager {
    private String alias(String... types) {
      String own = current().key().getAlgorithm();
      return Stream.of(types).anyMatch(own::equals) ? ALIAS : null;
    }

    @Override
    public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
      return alias(types);
    }

    @Override
    public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
      return alias(type);
    }

    @Override
    public String chooseClientAlias(
        String[] types, Principal[] issuers, Socket socket) {
      return alias(types);
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
      return alias(type);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return directory.files().chain();
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return directory.files().key();
    }
  }
}
