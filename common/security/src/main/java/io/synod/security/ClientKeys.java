package io.synod.security;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * TLS for a client that may log in with a password: as {@link Keys}, but its directory needs only
 * {@code ca.crt}. Thread-safe.
 */
public record ClientKeys(SSLContext context) {
  private static final SafeLog LOG = SafeLog.of(ClientKeys.class);

  /**
   * The keys in the directory that a setting names; empty if it names none.
   *
   * @throws IllegalArgumentException if they cannot be used
   */
  public static Optional<ClientKeys> of(Settings settings, Setting<String> setting) {
    if (settings.get(setting).isEmpty()) {
      return Optional.empty();
    }
    try {
      Path directory = Path.of(settings.get(setting));
      boolean own = Files.exists(directory.resolve(KeyFiles.CERTIFICATE))
          || Files.exists(directory.resolve(KeyFiles.KEY));
      return Optional.of(
          new ClientKeys(own ? Keys.open(directory).context() : anonymous(directory)));
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(setting.key() + ": " + e.getMessage(), e);
    }
  }

  private static SSLContext anonymous(Path directory) throws IOException, GeneralSecurityException {
    Authorities authorities = new Authorities(directory);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(
        new KeyManager[0], new TrustManager[] {new PeerTrust(authorities::current)}, null);
    return context;
  }

  /** The file as it is now, or as it was when it was last valid. */
  private static final class Authorities {
    private final Path directory;
    private X509TrustManager trust;
    private String problem = "";

    Authorities(Path directory) throws IOException {
      this.directory = directory;
      this.trust = KeyFiles.authorities(directory);
    }

    synchronized X509TrustManager current() {
      try {
        trust = KeyFiles.authorities(directory);
        problem = "";
      } catch (IOException e) {
        if (!problem.equals(e.getMessage())) {
          problem = e.getMessage();
          LOG.warn("goes on with the earlier authorities of {}: {}", directory, problem);
        }
      }
      return trust;
    }
  }
}
