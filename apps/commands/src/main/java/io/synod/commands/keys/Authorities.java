package io.synod.commands.keys;

import io.synod.security.SecretFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The authority that signs, and all that its {@code ca.crt} lists. There are several while a
 * cluster changes to another authority.
 */
record Authorities(X509Certificate signer, List<X509Certificate> all) {
  /** Tells the copies of this command from the authorities that an operator has added. */
  private static final String COPIED = "# copied by 'synod keys'\n";
  private static final Pattern BLOCK = Pattern.compile("(" + Pattern.quote(COPIED) + ")?"
      + "(-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----)");

  /** All certificates of a file; there is at least one. */
  static List<X509Certificate> read(Path file) throws IOException {
    List<X509Certificate> found = read(file, true);
    if (found.isEmpty()) {
      throw new IOException(file + " has no certificate");
    }
    return found;
  }

  private static List<X509Certificate> read(Path file, boolean copiesToo) throws IOException {
    List<X509Certificate> found = new ArrayList<>();
    Matcher block = BLOCK.matcher(SecretFiles.pem(SecretFiles.read(file)));
    try {
      while (block.find()) {
        if (copiesToo || block.group(1) == null) {
          found.add((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(
              new ByteArrayInputStream(block.group(2).getBytes(StandardCharsets.UTF_8))));
        }
      }
    } catch (CertificateException e) {
      throw new IOException(file + " has no valid certificate: " + e.getMessage(), e);
    }
    return found;
  }

  /**
   * The new content of the {@code ca.crt} of a node or user: these authorities, and those that an
   * operator has put beside the signer there. A file without the signer is from another authority.
   */
  String trustFor(Path file) throws IOException {
    StringBuilder text = new StringBuilder();
    for (X509Certificate one : all) {
      text.append(one.equals(signer) ? "" : COPIED).append(PemFiles.text(one));
    }
    if (Files.exists(file) && read(file, true).contains(signer)) {
      for (X509Certificate added : read(file, false)) {
        text.append(all.contains(added) ? "" : PemFiles.text(added));
      }
    }
    return text.toString();
  }
}
