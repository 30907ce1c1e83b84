package io.synod.tools.cluster;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.IoErrors;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.stream.Stream;

/** Creates and deletes temporary directories. */
public final class Directories {
  private Directories() {}

  /** Creates a directory in the system's temporary directory. */
  public static Path temporary(String prefix) throws IOException {
    return Files.createTempDirectory(prefix);
  }

  /**
   * Creates a directory below {@code parent}, the value of an option, or in the system's temporary
   * directory if that is null.
   */
  public static Path temporary(String option, Path parent, String prefix) throws IOException {
    return parent == null ? temporary(prefix)
        : Files.createTempDirectory(create(option, parent), prefix);
  }

  /** Creates the directory that an option names, unless it exists; a failure is wrong usage. */
  public static Path create(String option, Path directory) {
    try {
      return Files.createDirectories(directory);
    } catch (IOException e) {
      throw CommandFailedException.usage(option + " " + directory
          + ": the directory cannot be created: " + IoErrors.reason(e), e);
    }
  }

  /** Copies a file, or a directory and its contents, to a path that does not exist yet. */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : (Iterable<Path>) paths::iterator) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    }
  }

  /** Deletes a directory and its contents. */
  public static void delete(Path directory) throws IOException {
    Files.walkFileTree(directory, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes a) throws IOException {
        Files.delete(file);
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult postVisitDirectory(Path d, IOException e) throws IOException {
        Files.delete(d);
        return FileVisitResult.CONTINUE;
      }
    });
  }
}
