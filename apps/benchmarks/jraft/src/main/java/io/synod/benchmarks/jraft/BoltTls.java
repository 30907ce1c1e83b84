package io.synod.benchmarks.jraft;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** SOFAJRaft's transport reads its TLS settings from system properties, the same for all nodes. */
final class BoltTls {
  private static final String PASSWORD = "bench";

  private BoltTls() {}

  /** Uses the certificate in this directory, as {@code synod keys} has created it. */
  static void enable(Path keys) throws IOException, GeneralSecurityException {
    byte[] key = Base64.getMimeDecoder()
        .decode(Files.readString(keys.resolve("tls.key")).replaceAll("-----.*-----", ""));
    KeyStore store = KeyStore.getInstance("pkcs12");
    store.load(null, null);
    store.setKeyEntry("node",
        KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
        PASSWORD.toCharArray(), new Certificate[] {certificate(keys.resolve("tls.crt"))});
    store.setCertificateEntry("authority", certificate(keys.resolve("ca.crt")));
    Path file = keys.resolve("store.p12");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, PASSWORD.toCharArray());
    }
    for (String side : List.of("bolt.server.ssl.", "bolt.client.ssl.")) {
      Map.of("enable", "true", "keystore", file.toString(), "keystore.password", PASSWORD,
          "keystore.type", "pkcs12", "kmf.algorithm", "SunX509", "tmf.algorithm", "SunX509")
          .forEach((name, value) -> System.setProperty(side + name, value));
    }
  }

  private static Certificate certificate(Path file) throws IOException, GeneralSecurityException {
    try (InputStream in = Files.newInputStream(file)) {
      return CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }
}
