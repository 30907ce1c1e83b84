package io.synod.files;

import java.util.regex.Pattern;

/** A file of a snapshot. {@code hash} is its SHA-256 in hexadecimal digits. */
public record SnapshotFile(String name, long length, String hash) {
  private static final Pattern NAME = Pattern.compile("(?!\\.{1,2}$)[^/\\\\:\\p{Cntrl}]{1,255}");
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
  private static final long MAX_LENGTH = 1L << 42;

  /** Name and hash come from peers and backups, and must not lead out of a directory. */
  public SnapshotFile {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("'" + name + "' is no plain name of a file: it may have"
          + " neither /, \\, : nor control characters");
    } else if (length < 0 || length > MAX_LENGTH || !HASH.matcher(hash).matches()) {
      throw new IllegalArgumentException("the length or the hash of " + name + " is invalid");
    }
  }
}
