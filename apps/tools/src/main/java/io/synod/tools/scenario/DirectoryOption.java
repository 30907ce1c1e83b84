package io.synod.tools.scenario;

import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The mixin with {@code --directory}, which chooses the disk that is measured. */
public final class DirectoryOption {
  @Option(names = "--directory", paramLabel = "DIR",
      description = "where the nodes keep their files; they are deleted at the end (default: the"
          + " system's temporary directory)")
  private Path parent;

  Path create(String prefix) throws IOException {
    return Directories.temporary("--directory", parent, prefix);
  }
}
