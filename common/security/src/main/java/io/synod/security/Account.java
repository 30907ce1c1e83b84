package io.synod.security;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The role of a user and the SHA-256 digest of the password. A fast digest is enough, because
 * passwords are random and too long to be guessed; it lets a node check many logins.
 */
public record Account(Role role, String digest) {
  /** Says that a user is deleted. No password has this digest, so earlier releases can read it. */
  public static final Account DELETED = new Account(Role.READ, "0".repeat(64));

  private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
  private static final int PASSWORD_BITS = 130;
  private static final int LETTERS_AND_DIGITS = 32;

  /** The account with this password. */
  public static Account of(Role role, String password) {
    return new Account(role, digest(password.getBytes(StandardCharsets.UTF_8)));
  }

  static boolean isDigest(String text) {
    return DIGEST.matcher(text).matches();
  }

  /** A new password of 26 letters and digits. */
  public static String newPassword() {
    return new BigInteger(PASSWORD_BITS, new SecureRandom()).setBit(PASSWORD_BITS - 1)
        .toString(LETTERS_AND_DIGITS);
  }

  /** Whether it gives no role, and takes the role from the certificates of its user. */
  public boolean isDeleted() {
    return digest.equals(DELETED.digest);
  }

  boolean hasPassword(byte[] password) {
    return MessageDigest.isEqual(digest(password).getBytes(StandardCharsets.US_ASCII),
        digest.getBytes(StandardCharsets.US_ASCII));
  }

  private static String digest(byte[] password) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(password));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
