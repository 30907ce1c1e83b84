package io.synod.spring;

import io.synod.security.TlsManagers;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/** The managers of an SSL bundle, as Spring has last loaded it. Thread-safe. */
final class BundleManagers extends X509ExtendedTrustManager implements X509KeyManager {
  private final String name;
  private volatile Loaded loaded;

  private record Loaded(TlsManagers managers, Optional<String> alias) {}

  BundleManagers(SslBundles bundles, String name) {
    this.name = name;
    take(bundles.getBundle(name));
    bundles.addBundleUpdateHandler(name, this::take);
  }

  private void take(SslBundle bundle) {
    // A bundle without any store was built from managers.
    if (bundle.getStores().getKeyStore() != null && bundle.getStores().getTrustStore() == null) {
      throw new IllegalArgumentException("the SSL bundle '" + name + "' has no truststore, so it"
          + " would trust all public authorities: add one with the authority of the cluster");
    }
    loaded = new Loaded(TlsManagers.of(
        bundle.getManagers().getKeyManagers(), bundle.getManagers().getTrustManagers()),
        Optional.ofNullable(bundle.getKey().getAlias()));
  }

  @Override
  public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return loaded.alias()
        .orElseGet(() -> loaded.managers().keys().chooseServerAlias(type, issuers, socket));
  }

  @Override
  public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return loaded.alias()
        .orElseGet(() -> loaded.managers().keys().chooseClientAlias(types, issuers, socket));
  }

  @Override
  public String[] getServerAliases(String type, Principal[] issuers) {
    return loaded.managers().keys().getServerAliases(type, issuers);
  }

  @Override
  public String[] getClientAliases(String type, Principal[] issuers) {
    return loaded.managers().keys().getClientAliases(type, issuers);
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return loaded.managers().keys().getCertificateChain(alias);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return loaded.managers().keys().getPrivateKey(alias);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return loaded.managers().trust().getAcceptedIssuers();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    loaded.managers().trust().checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    loaded.managers().trust().checkServerTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (loaded.managers().trust() instanceof X509ExtendedTrustManager extended) {
      extended.checkClientTrusted(chain, type, engine);
    } else {
      checkClientTrusted(chain, type);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (loaded.managers().trust() instanceof X509ExtendedTrustManager extended) {
      extended.checkServerTrusted(chain, type, engine);
    } else {
      checkServerTrusted(chain, type);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    if (loaded.managers().trust() instanceof X509ExtendedTrustManager extended) {
      extended.checkClientTrusted(chain, type, socket);
    } else {
      checkClientTrusted(chain, type);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    if (loaded.managers().trust() instanceof X509ExtendedTrustManager extended) {
      extended.checkServerTrusted(chain, type, socket);
    } else {
      checkServerTrusted(chain, type);
    }
  }
}
