package io.synod.commands.keys;

import io.netty.util.NetUtil;
import io.synod.security.ClientCertificate;
import io.synod.security.Identity;
import io.synod.security.PrivateKeys;
import io.synod.security.Role;
import io.synod.security.SecretFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The authority that signs the certificates of one cluster. Its files are {@code ca.crt} and
 * {@code ca.key} in a directory; the certificate of each node and user gets a subdirectory.
 */
public final class CertificateAuthority {
  private static final Duration OWN_VALIDITY = Duration.ofDays(3650);
  /** The clocks of the nodes may be behind. */
  private static final Duration CLOCK_DIFFERENCE = Duration.ofHours(1);
  private static final List<String> LOCAL = List.of("localhost", "127.0.0.1", "::1");
  private static final int SERIAL_BITS = 127;

  private final Path directory;
  private final Authorities authorities;
  private final PrivateKey key;

  private CertificateAuthority(Path directory, Authorities authorities, PrivateKey key) {
    this.directory = directory;
    this.authorities = authorities;
    this.key = key;
  }

  public X509Certificate certificate() {
    return authorities.signer();
  }

  /** Creates an authority. Refuses a directory that has one already. */
  public static CertificateAuthority create(Path directory)
      throws IOException, GeneralSecurityException {
    if (Files.exists(PemFiles.authorityKey(directory))) {
      throw new IOException(directory + " has an authority already. If you replaced it, all"
          + " certificates that it has signed would become useless; choose another --dir");
    }
    KeyPair pair = keyPair();
    X500Name name = name("Synod authority " + new BigInteger(Long.SIZE, new SecureRandom())
        .toString(Character.MAX_RADIX));
    JcaX509v3CertificateBuilder builder = builder(name, name, pair, OWN_VALIDITY);
    JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
    builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
    builder.addExtension(Extension.keyUsage, true,
        new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
    builder.addExtension(Extension.subjectKeyIdentifier, false,
        ids.createSubjectKeyIdentifier(pair.getPublic()));
    X509Certificate certificate = sign(builder, pair.getPrivate());
    PemFiles.writeAuthority(directory, certificate, pair.getPrivate());
    return new CertificateAuthority(
        directory, new Authorities(certificate, List.of(certificate)), pair.getPrivate());
  }

  /** Opens the authority that {@link #create} has made. */
  public static CertificateAuthority open(Path directory)
      throws IOException, GeneralSecurityException {
    if (!Files.exists(PemFiles.authorityKey(directory))) {
      throw new IOException("there is no authority in " + directory
          + ": create it with 'synod keys init --dir " + directory + "'");
    }
    Path keyFile = PemFiles.authorityKey(directory);
    Path file = PemFiles.authorities(directory);
    byte[] key = SecretFiles.read(keyFile);
    List<X509Certificate> all = Authorities.read(file);
    IOException mismatch = null;
    for (X509Certificate one : all) {
      try {
        return new CertificateAuthority(directory, new Authorities(one, all),
            PrivateKeys.read(keyFile.toString(), key, file.toString(), one.getPublicKey()));
      } catch (IOException e) {
        mismatch = e; // the key may be that of the next one
      }
    }
    throw mismatch;
  }

  /**
   * Creates a certificate and its key, or replaces them. Returns their directory.
   *
   * @param hosts the names and IP addresses at which clients other than Synod's own reach a node
   * @param listed whether the certificate gives a role only while its user has an account
   */
  public Path issue(Identity identity, List<String> hosts, Duration validity, boolean listed)
      throws IOException, GeneralSecurityException {
    return issue(
        identity, hosts, validity, listed ? List.of(ClientCertificate.LISTED) : List.of());
  }

  /** The same for a certificate with these further URIs. */
  Path issue(Identity identity, List<String> hosts, Duration validity, List<String> uris)
      throws IOException, GeneralSecurityException {
    X509Certificate certificate = certificate();
    KeyPair pair = keyPair();
    X500Name issuer = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    JcaX509v3CertificateBuilder builder = builder(issuer, name(identity.name()), pair, validity);
    JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
    boolean node = identity.role() == Role.NODE;
    builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
    builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(node
        ? new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}
        : new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}));
    builder.addExtension(Extension.authorityKeyIdentifier, false,
        ids.createAuthorityKeyIdentifier(certificate));
    builder.addExtension(Extension.subjectAlternativeName, false,
        names(identity, node ? hosts : List.of(), uris));
    return PemFiles.write(
        directory, identity, sign(builder, key), authorities, pair.getPrivate());
  }

  private static GeneralNames names(Identity identity, List<String> hosts, List<String> uris) {
    List<GeneralName> names = new ArrayList<>();
    names.add(new GeneralName(GeneralName.uniformResourceIdentifier, identity.uri()));
    uris.forEach(uri -> names.add(new GeneralName(GeneralName.uniformResourceIdentifier, uri)));
    if (identity.role() == Role.NODE) {
      LOCAL.forEach(host -> names.add(host(host)));
      hosts.stream().filter(host -> !LOCAL.contains(host)).forEach(host -> names.add(host(host)));
    }
    return new GeneralNames(names.toArray(GeneralName[]::new));
  }

  private static GeneralName host(String host) {
    boolean address = NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    return new GeneralName(address ? GeneralName.iPAddress : GeneralName.dNSName, host);
  }

  private static X500Name name(String common) {
    return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, common).build();
  }

  /** Keys on this curve work with the TLS libraries of all Redis clients. */
  private static KeyPair keyPair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  private static JcaX509v3CertificateBuilder builder(
      X500Name issuer, X500Name subject, KeyPair pair, Duration validity) {
    Instant now = Instant.now();
    return new JcaX509v3CertificateBuilder(issuer, new BigInteger(SERIAL_BITS, new SecureRandom()),
        Date.from(now.minus(CLOCK_DIFFERENCE)), Date.from(now.plus(validity)), subject,
        pair.getPublic());
  }

  private static X509Certificate sign(JcaX509v3CertificateBuilder builder, PrivateKey key)
      throws GeneralSecurityException {
    try {
      return new JcaX509CertificateConverter().getCertificate(
          builder.build(new JcaContentSignerBuilder(PrivateKeys.signatureOf(key)).build(key)));
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException("this Java cannot sign certificates", e);
    }
  }
}
