package io.synod.api.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The hash by which replicas compare their states. */
public final class ContentHash {
  private ContentHash() {}

  /** The SHA-256 hash of what the content writes, in hexadecimal digits. Blocks meanwhile. */
  public static String of(SnapshotContent content) throws IOException {
    MessageDigest digest = newDigest();
    content.writeTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    return HexFormat.of().formatHex(digest.digest());
  }

  /** Computes such a hash piece by piece. */
  public static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM must have SHA-256", e);
    }
  }
}
