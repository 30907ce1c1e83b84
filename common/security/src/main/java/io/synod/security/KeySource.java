package io.synod.security;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Where a process gets its certificate and its authorities. {@code toString} names the place. */
interface KeySource {
  /** Returns the current keys; empty if they are unchanged. The exception says what is wrong. */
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
