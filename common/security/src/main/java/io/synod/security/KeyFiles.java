package io.synod.security;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The contents of a directory with keys, checked. The files have the names that Kubernetes gives
 * them in a secret. The managers of an application can stand in for them.
 */
final class KeyFiles {
  static final String AUTHORITY = "ca.crt";
  static final String CERTIFICATE = "tls.crt";
  static final String KEY = "tls.key";
  /** What Java passes to trust managers in a handshake of TLS 1.3. */
  private static final String TLS13_KEY_EXCHANGE = "UNKNOWN";

  /** What messages call the parts. */
  private record Names(String authority, String certificate) {}

  private final Names names;
  private final List<byte[]> contents;
  private final X509Certificate[] chain;
  private final PrivateKey key;
  private final X509TrustManager trust;
  /** Of the authority that has signed the chain; empty if it is not among the trusted ones. */
  private final Optional<Validity> authority;

  private KeyFiles(Names names, List<byte[]> contents, X509Certificate[] chain, PrivateKey key,
      X509TrustManager trust) {
    this.names = names;
    this.contents = contents;
    this.chain = chain;
    this.key = key;
    this.trust = trust;
    this.authority = issuers(trust).stream()
        .filter(one -> Stream.of(chain).anyMatch(link -> isSignedBy(link, one)))
        .map(one -> Validity.of("the certificate of the authority in " + names.authority(), one))
        .max(Comparator.comparing(Validity::end));
  }

  /** Trust managers of applications often return null. */
  static List<X509Certificate> issuers(X509TrustManager trust) {
    X509Certificate[] issuers = trust.getAcceptedIssuers();
    return issuers == null ? List.of() : List.of(issuers);
  }

  /** Returns {@code before} if it has the same certificates and authorities. */
  static KeyFiles ofManagers(
      X509Certificate[] chain, PrivateKey key, X509TrustManager trust, Optional<KeyFiles> before) {
    List<byte[]> contents = Stream.concat(Stream.of(chain).map(X509Certificate::getSignature),
        issuers(trust).stream().map(X509Certificate::getSignature).sorted(Arrays::compare))
        .toList();
    Names names = new Names(
        "the application's trust manager", "'" + chain[0].getSubjectX500Principal() + "'");
    return before.filter(same -> same.isFrom(contents))
        .orElseGet(() -> new KeyFiles(names, contents, chain.clone(), key, trust));
  }

  private static boolean isSignedBy(X509Certificate certificate, X509Certificate signer) {
    try {
      certificate.verify(signer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** The certificate, followed by those of the authorities between it and {@code ca.crt}. */
  X509Certificate[] chain() {
    return chain.clone();
  }

  PrivateKey key() {
    return key;
  }

  /** Accepts the certificates that the authority has signed. */
  X509TrustManager trust() {
    return trust;
  }

  List<Identity> identities() {
    return Identity.in(chain[0]);
  }

  /** Of each certificate of the chain that the other side checks. */
  List<Validity> validities() {
    List<X509Certificate> trusted = issuers(trust);
    return Stream.concat(Stream.of(Validity.of("the certificate " + names.certificate(), chain[0])),
        Stream.of(chain).skip(1).takeWhile(link -> !trusted.contains(link))
            .map(link ->
                Validity.of("an intermediate certificate in " + names.certificate(), link)))
        .toList();
  }

  /** Java ignores the end of a trusted authority, but Redis clients and browsers do not. */
  Validity firstToEnd() {
    return Stream.concat(validities().stream(), authority.stream())
        .min(Comparator.comparing(Validity::end)).orElseThrow();
  }

  /** Whether one of the trusted authorities has signed the certificate. */
  boolean hasAuthority() {
    return authority.isPresent();
  }

  /** Why others who trust the same authorities would refuse the certificate. */
  Optional<String> distrust() {
    try {
      trust.checkClientTrusted(chain(), key.getAlgorithm());
      if (identities().stream().anyMatch(one -> one.role() == Role.NODE)) {
        trust.checkServerTrusted(chain(), TLS13_KEY_EXCHANGE);
      }
      return Optional.empty();
    } catch (CertificateException | RuntimeException e) { // an application's may throw anything
      return Optional.of("those who trust " + names.authority() + " would refuse "
          + names.certificate() + ": "
          + (hasAuthority() ? e.getMessage() : "another authority has signed it"));
    }
  }

  boolean hasCertificateOf(KeyFiles other) {
    return Arrays.equals(chain, other.chain);
  }

  /** Whether the files had these contents. */
  boolean isFrom(List<byte[]> others) {
    return Arrays.deepEquals(contents.toArray(), others.toArray());
  }

  List<byte[]> contents() {
    return contents;
  }

  static List<byte[]> contents(Path directory) throws IOException {
    try {
      return List.of(SecretFiles.read(directory.resolve(AUTHORITY)),
          SecretFiles.read(directory.resolve(CERTIFICATE)),
          SecretFiles.read(directory.resolve(KEY)));
    } catch (NoSuchFileException e) {
      throw new IOException(e.getFile() + " is missing: 'synod keys' creates it", e);
    }
  }

  /** Parses the three files. The message of the exception names the file at fault. */
  static KeyFiles of(List<byte[]> contents) throws IOException {
    X509Certificate[] authorities = certificates(AUTHORITY, contents.get(0));
    X509Certificate[] chain = certificates(CERTIFICATE, contents.get(1));
    PrivateKey key = PrivateKeys.read(KEY, contents.get(2), CERTIFICATE, chain[0].getPublicKey());
    try {
      return new KeyFiles(
          new Names(AUTHORITY, CERTIFICATE), contents, chain, key, trust(authorities));
    } catch (GeneralSecurityException e) {
      throw new IOException(AUTHORITY + " cannot be used: " + e.getMessage(), e);
    }
  }

  /** Reads only the authorities of a directory. */
  static X509TrustManager authorities(Path directory) throws IOException {
    try {
      return trust(certificates(AUTHORITY, SecretFiles.read(directory.resolve(AUTHORITY))));
    } catch (NoSuchFileException e) {
      throw new IOException(e.getFile() + " is missing: 'synod keys' creates it", e);
    } catch (GeneralSecurityException e) {
      throw new IOException(AUTHORITY + " cannot be used: " + e.getMessage(), e);
    }
  }

  private static X509Certificate[] certificates(String file, byte[] content) throws IOException {
    String pem = SecretFiles.pem(content);
    byte[] encoded = pem.contains("-----BEGIN") ? pem.getBytes(StandardCharsets.UTF_8) : content;
    try {
      X509Certificate[] all = CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(encoded)).toArray(X509Certificate[]::new);
      if (all.length == 0) {
        throw new IOException(file + " has no certificate");
      }
      return all;
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " has no valid certificates: " + e.getMessage(), e);
    }
  }

  private static X509TrustManager trust(X509Certificate... authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (int i = 0; i < authorities.length; i++) {
      store.setCertificateEntry("ca" + i, authorities[i]);
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    for (TrustManager manager : factory.getTrustManagers()) {
      if (manager instanceof X509TrustManager trust) {
        return trust;
      }
    }
    throw new GeneralSecurityException("this Java has no trust manager for X.509");
  }
}
