package io.synod.compatibility;

import io.synod.compatibility.surface.Surface;
import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Writes the folder {@code surface} of a new release. Must run inside the source tree. */
public final class WriteSurface {
  private WriteSurface() {}

  /** The only argument is the folder, which must not exist or be empty. */
  public static void main(String[] args) throws Exception {
    if (args.length != 1) {
      throw new IllegalArgumentException("expected one argument: the folder to write");
    }
    Path folder = Path.of(args[0]);
    if (Files.exists(folder) && !isEmpty(folder)) {
      throw new IllegalArgumentException(
          folder + " is not empty; the lists of a release are never written again");
    }
    Path scratch = Files.createTempDirectory("synod-surface");
    try {
      Surface declared = Surface.declared();
      Surface.observed(scratch).write(folder);
      declared.write(folder);
    } finally {
      Directories.delete(scratch);
    }
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }
}
