package io.synod.api.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The hash by which replicas compare their states. */
public final class ContentHash {
  private static final Pattern PART = Pattern.compile("([0-9a-f]{16})([0-9a-f]{16})(.{1,500})");

  private ContentHash() {}

  /** Hashes of one named part of a state: of its content, and of the orders in it. */
  public record Part(String name, long content, long order) {}

  /** The stream that a content gets. Only replicas at level 6 may add parts. */
  public static final class Parts extends DigestOutputStream {
    private final StringBuilder lines = new StringBuilder();

    private Parts() {
      super(OutputStream.nullOutputStream(), newDigest());
    }

    /** Does not affect the hash. */
    public void add(Part part) {
      lines.append('\n').append(HexFormat.of().toHexDigits(part.content))
          .append(HexFormat.of().toHexDigits(part.order)).append(part.name);
    }
  }

  /**
   * The SHA-256 hash of what the content writes, in hexadecimal digits, and then a line for each of
   * its parts. Blocks meanwhile.
   */
  public static String of(SnapshotContent content) throws IOException {
    Parts stream = new Parts();
    content.writeTo(stream);
    return HexFormat.of().formatHex(stream.getMessageDigest().digest()) + stream.lines;
  }

  /** The hash in such a text. */
  public static String hashIn(String text) {
    return text.lines().findFirst().orElse("");
  }

  /** Its parts. Malformed lines are left out. */
  public static List<Part> partsIn(String text) {
    return text.lines().skip(1).map(PART::matcher).filter(Matcher::matches)
        .map(line -> new Part(line.group(3), HexFormat.fromHexDigitsToLong(line.group(1)),
            HexFormat.fromHexDigitsToLong(line.group(2)))).toList();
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
