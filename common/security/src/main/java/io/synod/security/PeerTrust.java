package io.synod.security;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/** Checks the certificate of the other side. */
class PeerTrust extends X509ExtendedTrustManager {
  private final Supplier<X509TrustManager> authorities;

  /** {@code authorities} is asked for each handshake. */
  PeerTrust(Supplier<X509TrustManager> authorities) {
    this.authorities = authorities;
  }

  /** An application's manager may have checks only in the methods that get the connection. */
  static PeerTrust ofApplication(X509TrustManager manager) {
    if (!(manager instanceof X509ExtendedTrustManager extended)) {
      return new PeerTrust(() -> manager);
    }
    return new PeerTrust(() -> manager) {
      @Override
      public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
          throws CertificateException {
        extended.checkClientTrusted(chain, type, engine);
      }

      @Override
      public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
          throws CertificateException {
        engine.setSSLParameters(withoutHostName(engine.getSSLParameters()));
        extended.checkServerTrusted(chain, type, engine);
        requireNode(chain);
      }

      @Override
      public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
          throws CertificateException {
        extended.checkClientTrusted(chain, type, socket);
      }

      @Override
      public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
          throws CertificateException {
        if (socket instanceof SSLSocket tls) {
          tls.setSSLParameters(withoutHostName(tls.getSSLParameters()));
        }
        extended.checkServerTrusted(chain, type, socket);
        requireNode(chain);
      }
    };
  }

  /** Libraries such as gRPC ask for that check, but a certificate names a node and not its host. */
  private static SSLParameters withoutHostName(SSLParameters parameters) {
    parameters.setEndpointIdentificationAlgorithm("");
    return parameters;
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return KeyFiles.issuers(authorities.get()).toArray(X509Certificate[]::new);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type)
      throws CertificateException {
    authorities.get().checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type)
      throws CertificateException {
    authorities.get().checkServerTrusted(chain, type);
    requireNode(chain);
  }

  private static void requireNode(X509Certificate[] chain) throws CertificateException {
    if (Identity.in(chain[0]).stream().noneMatch(one -> one.role() == Role.NODE)) {
      throw new CertificateException("the certificate of the server is not that of a node: it has"
          + " no name such as " + Identity.node("n1").uri());
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }
}
