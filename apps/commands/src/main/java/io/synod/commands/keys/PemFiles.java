package io.synod.commands.keys;

import io.synod.files.UserDisk;
import io.synod.security.Identity;
import io.synod.security.Role;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/**
 * The files of an authority and of the certificates that it has signed. Only the user who runs the
 * command can read keys. A file is replaced in one step, so that a running node never reads a part
 * of it.
 */
public final class PemFiles {
  private static final String AUTHORITY = "ca.crt";
  private static final String CERTIFICATE = "tls.crt";
  private static final String KEY = "tls.key";

  private PemFiles() {}

  static Path authorityKey(Path directory) {
    return directory.resolve("ca.key");
  }

  static void writeAuthority(Path directory, X509Certificate certificate, PrivateKey key)
      throws IOException {
    Files.createDirectories(directory);
    replace(authorityKey(directory), new JcaPKCS8Generator(key, null));
    replace(directory.resolve(AUTHORITY), certificate);
  }

  static Path authorities(Path directory) {
    return directory.resolve(AUTHORITY);
  }

  /** Writes the three files that a node or client needs, and returns their directory. */
  static Path write(Path directory, Identity identity, X509Certificate certificate,
      Authorities authorities, PrivateKey key) throws IOException {
    Path own = directory.resolve(identity.name());
    if (Files.exists(own.resolve(CERTIFICATE)) && !belongs(own, identity)) {
      throw new IOException("a node and a user cannot both be named " + identity.name()
          + ": choose another name, or delete " + own);
    }
    Files.createDirectories(own);
    replace(authorities(own),
        authorities.trustFor(authorities(own)).getBytes(StandardCharsets.US_ASCII), false);
    replace(own.resolve(KEY), new JcaPKCS8Generator(key, null));
    replace(own.resolve(CERTIFICATE), certificate);
    return own;
  }

  /** Whether the directory has the certificate of a user with this name. */
  static boolean hasUser(Path directory, String name) throws IOException {
    Path own = directory.resolve(name);
    return Files.exists(own.resolve(CERTIFICATE)) && belongs(own, new Identity(Role.READ, name));
  }

  private static boolean belongs(Path own, Identity identity) throws IOException {
    return Identity.in(Authorities.read(own.resolve(CERTIFICATE)).get(0)).stream().anyMatch(one ->
        (one.role() == Role.NODE) == (identity.role() == Role.NODE));
  }

  /** A certificate or a key in PEM format. */
  public static String text(Object content) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(content);
    }
    return text.toString();
  }

  private static void replace(Path file, Object content) throws IOException {
    replace(file, text(content).getBytes(StandardCharsets.US_ASCII),
        content instanceof JcaPKCS8Generator);
  }

  /** Replaces a file in one step. Others cannot read it if it is secret. */
  static void replace(Path file, byte[] content, boolean secret) throws IOException {
    Path fresh = Files.createTempFile(file.getParent(), file.getFileName().toString(), ".new",
        permissions(secret ? "rw-------" : "rw-r--r--"));
    try {
      new UserDisk().replace(file, fresh, out -> out.write(ByteBuffer.wrap(content), 0));
    } finally {
      Files.deleteIfExists(fresh);
    }
  }

  private static FileAttribute<?>[] permissions(String text) {
    return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text))}
        : new FileAttribute<?>[0];
  }
}
