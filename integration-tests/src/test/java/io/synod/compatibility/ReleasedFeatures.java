package io.synod.compatibility;

import io.synod.api.format.Feature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The rows of {@link Feature} that the releases have. Must run inside the source tree. */
public final class ReleasedFeatures {
  private ReleasedFeatures() {}

  /** Writes the rows of this build into the file that the only argument names. */
  public static void main(String[] args) throws IOException {
    Files.write(Path.of(args[0]), rowsUpTo(Feature.HIGHEST_LEVEL));
  }

  static List<String> rowsUpTo(int level) {
    return Stream.of(Feature.values()).filter(row -> row.isIn(level))
        .map(row -> row.level() + " " + row.place() + " " + row).toList();
  }

  /** The highest level of the newest release. */
  public static int level() throws IOException {
    return recorded().stream().mapToInt(row -> Integer.parseInt(row.split(" ")[0])).max()
        .orElseThrow();
  }

  static List<String> recorded() throws IOException {
    return Files.readAllLines(Release.folders().resolve("features"));
  }
}
