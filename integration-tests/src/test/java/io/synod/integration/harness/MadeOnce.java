package io.synod.integration.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.assertj.core.api.ThrowingConsumer;

/** Files that take long to make, and that the tests of all JVMs share. */
public final class MadeOnce {
  private MadeOnce() {}

  /** Returns the directory. If it does not exist, {@code maker} fills one that gets its name. */
  public static synchronized Path directory(Path directory, ThrowingConsumer<Path> maker) {
    try {
      Path parent = Files.createDirectories(directory.getParent());
      try (FileChannel lock = FileChannel.open(Path.of(directory + ".lock"),
          StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lock.lock();
        if (!Files.exists(directory)) {
          Path unfinished = Files.createTempDirectory(parent, "unfinished");
          maker.accept(unfinished);
          Files.move(unfinished, directory);
        }
      }
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
