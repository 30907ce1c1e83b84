package io.synod.rules.bad.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Renames past the interface to the file system. */
final class Renames {
  Path move(Path from, Path to) throws IOException {
    return Files.move(from, to);
  }

  boolean rename(Path from, Path to) {
    return from.toFile().renameTo(to.toFile());
  }
}
