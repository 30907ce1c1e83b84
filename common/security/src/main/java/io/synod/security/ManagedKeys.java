package io.synod.security;

import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;

/**
 * Takes a certificate from the key manager of an application, which may also have others, such as
 * that of a web server. For one thread at a time.
 */
final class ManagedKeys implements KeySource {
  private static final List<String> TYPES = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS");
  /** A handshake asks several times, and a manager may decrypt its key for each answer. */
  private static final long KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final TlsManagers managers;
  private final Optional<Identity> owner;
  private Optional<KeyFiles> last = Optional.empty();
  private long askedAt;

  ManagedKeys(TlsManagers managers, Optional<Identity> owner) {
    this.managers = managers;
    this.owner = owner;
  }

  @Override
  public Optional<KeyFiles> changes(Optional<KeyFiles> before) throws IOException {
    if (last.isEmpty() || System.nanoTime() - askedAt >= KEPT_NANOS) {
      try {
        last = Optional.of(ask());
      } catch (RuntimeException e) {
        throw new IOException("a manager threw " + e, e);
      }
      askedAt = System.nanoTime();
    }
    return last.filter(now -> before.isEmpty() || !before.get().isFrom(now.contents()));
  }

  private KeyFiles ask() throws IOException {
    X509KeyManager keys = managers.keys();
    // One that does not fit is refused later, with the reason.
    String alias = aliases().filter(one -> fits(keys.getCertificateChain(one))).findFirst()
        .or(() -> aliases().findFirst()).orElseThrow(() -> new IOException(
            "it has no private key with a certificate: check its key store"));
    X509Certificate[] chain = keys.getCertificateChain(alias);
    PrivateKey key = keys.getPrivateKey(alias);
    if (chain == null || chain.length == 0 || key == null) {
      throw new IOException("it gives no key for '" + alias + "': check the password of that key");
    } else if (!Arrays.equals(chain, keys.getCertificateChain(alias))) {
      throw new IOException("its certificate has changed while the key was read");
    }
    return KeyFiles.ofManagers(chain, key, managers.trust(), last);
  }

  /** The manager's own choices come first. Null stands for any connection and any issuer. */
  private Stream<String> aliases() {
    X509KeyManager keys = managers.keys();
    Stream<String> all = TYPES.stream().map(type -> owner.isPresent()
        ? keys.getServerAliases(type, null) : keys.getClientAliases(type, null))
        .filter(Objects::nonNull).flatMap(Arrays::stream);
    return Stream.concat(TYPES.stream().map(this::chosen).filter(Objects::nonNull), all);
  }

  private String chosen(String type) {
    String[] types = {type};
    if (managers.keys() instanceof X509ExtendedKeyManager keys) {
      return owner.isPresent() ? keys.chooseEngineServerAlias(type, null, null)
          : keys.chooseEngineClientAlias(types, null, null);
    }
    return owner.isPresent() ? managers.keys().chooseServerAlias(type, null, null)
        : managers.keys().chooseClientAlias(types, null, null);
  }

  private boolean fits(X509Certificate[] chain) {
    return chain != null && chain.length > 0
        && Validity.of("", chain[0]).contains(Instant.now())
        && Identity.in(chain[0]).stream().anyMatch(name -> owner.orElse(name).equals(name));
  }

  @Override
  public String toString() {
    return "the application's key manager";
  }
}
