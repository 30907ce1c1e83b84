package io.synod.security;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Where a process gets its certificate and its authorities. {@code toString} names the place. */
interface KeySource {
  /** What is there now; empty if it is as before. The exception says what is missing or wrong. */
  Optional<KeyFiles> changes(Optional<KeyFiles> before) throws IOException;

  /** Three PEM files. */
  record Directory(Path path) implements KeySource {
    @Override
    public Optional<KeyFiles> changes(Optional<KeyFiles> before) throws IOException {
      List<byte[]> contents = KeyFiles.contents(path);
      return before.isPresent() && before.get().isFrom(contents)
          ? Optional.empty() : Optional.of(KeyFiles.of(contents));
    }

    @Override
    public String toString() {
      return path.toString();
    }
  }
}
