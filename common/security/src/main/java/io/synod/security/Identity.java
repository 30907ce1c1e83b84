package io.synod.security;

import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * A node or a user. A certificate names it by a URI among its subject alternative names, such as
 * {@code synod:node:n1} or {@code synod:write:alice}.
 */
public record Identity(Role role, String name) {
  private static final String SCHEME = "synod";
  /** The type of a URI among the subject alternative names (RFC 5280, GeneralName). */
  private static final Integer URI_NAME = 6;

  /** The identity of a node. */
  public static Identity node(String id) {
    return new Identity(Role.NODE, id);
  }

  /** The URI that a certificate must contain. */
  public String uri() {
    return SCHEME + ":" + role.label() + ":" + name;
  }

  /**
   * All identities in the certificate of the other side of a TLS connection; empty if it has sent
   * none. Several nodes may share a certificate.
   */
  public static List<Identity> ofPeer(SSLSession session) {
    return certificateOfPeer(session).map(Identity::in).orElse(List.of());
  }

  static Optional<X509Certificate> certificateOfPeer(SSLSession session) {
    try {
      Certificate[] chain = session.getPeerCertificates();
      return chain[0] instanceof X509Certificate certificate
          ? Optional.of(certificate) : Optional.empty();
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty(); // it has sent no certificate
    }
  }

  /** All identities in a certificate. */
  public static List<Identity> in(X509Certificate certificate) {
    return uris(certificate).stream().flatMap(uri -> parse(uri).stream()).toList();
  }

  static List<String> uris(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null ? List.of() : names.stream().filter(name -> name.get(0).equals(URI_NAME))
          .map(name -> (String) name.get(1)).toList();
    } catch (CertificateParsingException e) {
      return List.of(); // a name that cannot be read identifies nobody
    }
  }

  private static Optional<Identity> parse(String uri) {
    String[] parts = uri.split(":", 3);
    return parts.length == 3 && parts[0].equals(SCHEME) && !parts[2].isEmpty()
        ? Role.labelled(parts[1]).map(role -> new Identity(role, parts[2])) : Optional.empty();
  }
}
