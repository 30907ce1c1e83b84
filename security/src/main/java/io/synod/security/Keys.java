package io.synod.security;

import io.synod.api.plugin.Settings;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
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
 * certificates need no restart; if they are not valid, the earlier ones remain in use and the log
 * names the problem. Thread-safe.
 *
 * <p>A server must have the certificate of a node. Its host name does not matter, because members
 * change their addresses.
 */
public final class Keys {
  private static final SafeLog LOG = SafeLog.of(Keys.class);
  private static final String PROTOCOL = "TLSv1.3";
  private static final String ALIAS = "synod";
  private static final Duration RENEWAL = Duration.ofDays(30);
  private static final Duration REMINDER = Duration.ofDays(1);
  private static final int IDLE_SECONDS = 10;

  private final Path directory;
  private final SSLContext context;
  private final ThreadPoolExecutor handshakes = new ThreadPoolExecutor(
      1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Keys::thread);
  private KeyFiles files;
  private String problem = "";
  private Instant nextReminder = Instant.MIN;

  private Keys(Path directory) throws IOException {
    this.directory = directory;
    this.files = KeyFiles.of(KeyFiles.contents(directory));
    handshakes.allowCoreThreadTimeOut(true);
    try {
      context = SSLContext.getInstance(PROTOCOL);
      context.init(new KeyManager[] {new Own()},
          new TrustManager[] {new PeerTrust(() -> current().trust())}, null);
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
    try {
      return new Keys(directory);
    } catch (IOException e) {
      throw new IOException("cannot use the keys in " + directory + ": " + e.getMessage(), e);
    }
  }

  /**
   * The keys of a configuration; empty if it has none.
   *
   * @throws IllegalArgumentException if they cannot be used
   */
  public static Optional<Keys> of(Settings settings) {
    if (!SecuritySettings.hasKeys(settings)) {
      return Optional.empty();
    }
    try {
      return Optional.of(open(Path.of(settings.get(SecuritySettings.KEYS))));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          SecuritySettings.KEYS.key() + ": " + e.getMessage(), e);
    }
  }

  /**
   * The reason why a node with this id cannot use the keys of its configuration; empty if it can,
   * or if the configuration has none.
   */
  public static Optional<String> validationError(Settings settings, String node) {
    if (SecuritySettings.hasKeys(settings) && SecuritySettings.isNone(settings)) {
      return Optional.of(SecuritySettings.SECURITY.key() + " = none contradicts "
          + SecuritySettings.KEYS.key() + ": remove one of them. To allow connections with and"
          + " without TLS during a change, choose mixed");
    }
    try {
      Identity own = Identity.node(node);
      return of(settings).filter(keys -> !Identity.in(keys.files.chain()[0]).contains(own))
          .map(keys -> SecuritySettings.KEYS.key() + ": the certificate in " + keys.directory
              + " is not that of " + node + ": it has no name " + own.uri());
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

  /** The files as they are now, or as they were when they were last valid. */
  private synchronized KeyFiles current() {
    try {
      List<byte[]> contents = KeyFiles.contents(directory);
      if (!files.isFrom(contents)) {
        files = KeyFiles.of(contents);
        nextReminder = Instant.MIN;
        LOG.info("uses the changed certificates in {}", directory);
      }
      problem = "";
    } catch (IOException e) {
      if (!problem.equals(e.getMessage())) {
        problem = e.getMessage();
        LOG.warn("goes on with the earlier certificates of {}: {}", directory, problem);
      }
    }
    remind();
    return files;
  }

  private void remind() {
    Instant now = Instant.now();
    Instant end = files.chain()[0].getNotAfter().toInstant();
    if (now.isAfter(nextReminder) && now.isAfter(end.minus(RENEWAL))) {
      nextReminder = now.plus(REMINDER);
      LOG.warn("the certificate in {} is valid until {}: renew it with 'synod keys'", directory,
          end);
    }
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
      synchronized (Keys.this) {
        return files.chain();
      }
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      synchronized (Keys.this) {
        return files.key();
      }
    }
  }
}
