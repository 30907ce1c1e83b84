package io.synod.files;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file of a snapshot.
 *
 * @param name its path within the snapshot, with / between the parts
 * @param hash its SHA-256 in hexadecimal digits
 */
public record SnapshotFile(String name, long length, String hash) {
  private static final Pattern PART = Pattern.compile("(?!\\.{1,2}$)[^/\\\\:\\p{Cntrl}]{1,255}");
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
  private static final int MAX_NAME_BYTES = 2048;
  private static final long MAX_LENGTH = 1L << 42;

  /** Name and hash come from peers and backups, and must not lead out of a directory. */
  public SnapshotFile {
    checked(name);
    if (length < 0 || length > MAX_LENGTH || !HASH.matcher(hash).matches()) {
      throw new IllegalArgumentException("the length or the hash of " + name + " is invalid");
    }
  }

  /** Returns the path of a file or directory if it stays within the snapshot on every system. */
  static String checked(String name) {
    if (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
      throw new IllegalArgumentException("a path has more than " + MAX_NAME_BYTES + " bytes");
    } else if (!Stream.of(name.split("/", -1)).allMatch(PART.asMatchPredicate())) {
      throw new IllegalArgumentException("'" + name + "' is no plain path within a snapshot: no"
          + " part may be empty, . or .., or have \\, : or control characters");
    }
    return name;
  }
}
