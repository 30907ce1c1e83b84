package io.synod.security;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Reads files that only the user who runs the process should be able to read. */
public final class SecretFiles {
  private static final int MAX_BYTES = 8 << 20;

  private SecretFiles() {}

  /**
   * The content of a file. If this user may not read it, the message of the exception says who must
   * own it.
   */
  public static byte[] read(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory, not a file");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(MAX_BYTES + 1);
      if (content.length > MAX_BYTES) {
        throw new IOException(file + " is too large: it may have at most " + MAX_BYTES + " bytes");
      }
      return content;
    } catch (AccessDeniedException e) {
      throw new IOException(refusal(file), e);
    }
  }

  /** The text of a PEM file, however an editor has saved or indented it. */
  public static String pem(byte[] content) {
    return SavedText.of(content).text().lines().map(String::strip)
        .collect(Collectors.joining("\n", "", "\n"));
  }

  /** Says who must own a file that this user may not read or write. */
  public static String refusal(Path file) {
    return "the user " + System.getProperty("user.name") + ", who runs this process, has no access"
        + " to " + file + ": this user must own the file and its directory";
  }
}
