package io.synod.server.keys;

import io.synod.commands.keys.CertificateAuthority;
import io.synod.security.Identity;
import io.synod.security.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Creates certificates for tests, as {@code synod keys} does. */
public final class TestAuthority {
  private final CertificateAuthority authority;

  private TestAuthority(CertificateAuthority authority) {
    this.authority = authority;
  }

  /** An authority with its files in this directory. */
  public static TestAuthority in(Path directory) {
    try {
      return new TestAuthority(CertificateAuthority.create(directory));
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Creates or renews the certificate of a node; returns its directory. */
  public Path node(String id) {
    return node(id, Duration.ofDays(1));
  }

  /** A certificate that began an hour ago, and ends after this time. */
  Path node(String id, Duration validity) {
    return issue(Identity.node(id), validity, false);
  }

  /** The certificate of a user with an account. */
  Path listedUser(Role role, String name) {
    return issue(new Identity(role, name), Duration.ofDays(1), true);
  }

  /** Creates or renews the certificate of a user; returns its directory. */
  public Path user(Role role, String name) {
    return issue(new Identity(role, name), Duration.ofDays(1), false);
  }

  /** TLS for a client that trusts the authority and has no certificate. */
  public SSLContext trusting() {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      store.setCertificateEntry("ca", authority.certificate());
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private Path issue(Identity identity, Duration validity, boolean listed) {
    try {
      return authority.issue(identity, List.of(), validity, listed);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
