package io.synod.security;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the private key of a certificate from PEM: PKCS #8, PKCS #1 (RSA) or SEC 1 (elliptic
 * curves). Java reads only PKCS #8, which is one of the others in an envelope.
 */
public final class PrivateKeys {
  private static final Pattern PEM = Pattern.compile(
      "-----BEGIN (|RSA |EC )PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END \\1PRIVATE KEY-----");
  private static final int INTEGER = 0x02;
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;
  /** In DER, this bit says that the other bits count the bytes of the length. */
  private static final int LONG_LENGTH = 0x80;

  private PrivateKeys() {}

  /**
   * The key that belongs to this public key.
   *
   * @param file the name of the file, for messages
   * @param certificate the name of the file with the public key, for messages
   */
  public static PrivateKey read(String file, byte[] content, String certificate, PublicKey owner)
      throws IOException {
    Matcher found = PEM.matcher(SecretFiles.pem(content));
    if (!found.find()) {
      throw new IOException(file + " has no private key in PEM format without a password;"
          + " convert it with 'openssl pkcs8 -topk8 -nocrypt -in " + file + " -out new.key'");
    }
    try {
      byte[] bytes = Base64.getMimeDecoder().decode(found.group(2));
      PrivateKey key = KeyFactory.getInstance(owner.getAlgorithm()).generatePrivate(
          new PKCS8EncodedKeySpec(found.group(1).isEmpty() ? bytes : envelope(bytes, owner)));
      if (!belong(key, owner)) {
        throw new IOException(file + " does not belong to the certificate in " + certificate);
      }
      return key;
    } catch (GeneralSecurityException | RuntimeException e) { // also of Base64, and of providers
      throw new IOException(file + " has no valid " + owner.getAlgorithm() + " key, which the"
          + " certificate in " + certificate + " needs: " + e.getMessage(), e);
    }
  }

  /** The envelope names the algorithm and its curve exactly as the public key does at its start. */
  private static byte[] envelope(byte[] key, PublicKey owner) {
    byte[] info = owner.getEncoded();
    int algorithm = contentAt(info, 0);
    return element(SEQUENCE, element(INTEGER, new byte[] {0}),
        Arrays.copyOfRange(info, algorithm, endOf(info, algorithm)), element(OCTET_STRING, key));
  }

  private static int contentAt(byte[] der, int element) {
    int first = Byte.toUnsignedInt(der[element + 1]);
    return element + 2 + Math.max(0, first - LONG_LENGTH);
  }

  private static int endOf(byte[] der, int element) {
    int content = contentAt(der, element);
    int lengthAt = content == element + 2 ? element + 1 : element + 2;
    return content + new BigInteger(1, der, lengthAt, content - lengthAt).intValueExact();
  }

  private static byte[] element(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length | 1) / Byte.SIZE;
    if (length >= LONG_LENGTH) {
      out.write(LONG_LENGTH + lengthBytes);
    }
    for (int i = lengthBytes - 1; i >= 0; i--) {
      out.write(length >>> i * Byte.SIZE);
    }
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  /** The name of the signature algorithm for this kind of key. */
  public static String signatureOf(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "EC" -> "SHA256withECDSA";
      case "RSA" -> "SHA256withRSA";
      default -> key.getAlgorithm();
    };
  }

  /** Whether the private key signs what the public key verifies. */
  private static boolean belong(PrivateKey key, PublicKey owner) throws GeneralSecurityException {
    Signature signature = Signature.getInstance(signatureOf(key));
    signature.initSign(key);
    signature.update(owner.getEncoded());
    byte[] signed = signature.sign();
    signature.initVerify(owner);
    signature.update(owner.getEncoded());
    return signature.verify(signed);
  }
}
