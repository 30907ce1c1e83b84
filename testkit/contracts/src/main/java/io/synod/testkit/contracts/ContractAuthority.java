package io.synod.testkit.contracts;

import io.synod.security.Identity;
import io.synod.security.TlsManagers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/** Issues certificates for one test. It encodes them itself (RFC 5280), as the JDK cannot. */
final class ContractAuthority {
  private static final int SEQUENCE = 0x30;
  private static final int BITS = 0x03;
  private static final int OCTETS = 0x04;
  private static final int TIME = 0x18;
  private static final int URI_NAME = 0x86;
  private static final int EXTENSIONS = 0xa3;
  private static final String VERSION_3_SERIAL_1 = "a003020102020101";
  private static final String ECDSA_WITH_SHA256 = "300a06082a8648ce3d040302";
  private static final String IS_AUTHORITY = "300f0603551d130101ff040530030101ff";
  private static final String ALTERNATIVE_NAMES = "0603551d11";

  private final String name;
  private final KeyPair own = keyPair();
  private final String certificate;

  ContractAuthority(String name) throws GeneralSecurityException {
    this.name = name;
    this.certificate = signed(name, own, hex(IS_AUTHORITY));
  }

  /** A new directory for {@code synod.keys}, whose owner trusts this authority and that one. */
  Path issue(Path parent, Identity owner, ContractAuthority trusted)
      throws GeneralSecurityException, IOException {
    KeyPair pair = keyPair();
    Path keys = Files.createTempDirectory(parent, owner.name());
    Files.writeString(keys.resolve("ca.crt"), certificate + trusted.certificate);
    Files.writeString(keys.resolve("tls.key"), pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
    Files.writeString(keys.resolve("tls.crt"), certificateOf(owner, pair));
    return keys;
  }

  /** The JDK's managers with a new certificate, which trust this authority. */
  TlsManagers managers(Identity owner) throws GeneralSecurityException, IOException {
    KeyPair pair = keyPair();
    char[] password = {};
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, password);
    store.setCertificateEntry("authority", parsed(certificate));
    store.setKeyEntry(
        "own", pair.getPrivate(), password, new Certificate[] {parsed(certificateOf(owner, pair))});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, password);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    return TlsManagers.of(keys.getKeyManagers(), trust.getTrustManagers());
  }

  private static Certificate parsed(String pem) throws GeneralSecurityException {
    return CertificateFactory.getInstance("X.509")
        .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
  }

  private String certificateOf(Identity owner, KeyPair pair) throws GeneralSecurityException {
    return signed(owner.name(), pair, der(SEQUENCE,
        hex(ALTERNATIVE_NAMES), der(OCTETS, der(SEQUENCE, text(URI_NAME, owner.uri())))));
  }

  private static KeyPair keyPair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    return generator.generateKeyPair();
  }

  private String signed(String subject, KeyPair pair, byte[] extension)
      throws GeneralSecurityException {
    byte[] content = der(SEQUENCE, hex(VERSION_3_SERIAL_1), hex(ECDSA_WITH_SHA256),
        new X500Principal("CN=" + name).getEncoded(),
        der(SEQUENCE, text(TIME, "20000101000000Z"), text(TIME, "21000101000000Z")),
        new X500Principal("CN=" + subject).getEncoded(), pair.getPublic().getEncoded(),
        der(EXTENSIONS, der(SEQUENCE, extension)));
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(own.getPrivate());
    signature.update(content);
    return pem("CERTIFICATE",
        der(SEQUENCE, content, hex(ECDSA_WITH_SHA256), der(BITS, new byte[1], signature.sign())));
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Stream.of(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Stream.of(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  private static byte[] text(int tag, String text) {
    return der(tag, text.getBytes(StandardCharsets.US_ASCII));
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }

  private static String pem(String kind, byte[] content) {
    return "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(content)
        + "\n-----END " + kind + "-----\n";
  }
}
