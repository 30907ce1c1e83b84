package io.synod.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The checked-in files of one released commit. They are never written again. */
public record Release(String commit, Path directory) {
  /** The directory with one folder for each release, and the file {@code order}. */
  static Path folders() {
    Path relative = Path.of("integration-tests/src/test/releases");
    for (Path up = Path.of("").toAbsolutePath(); up != null; up = up.getParent()) {
      if (Files.isDirectory(up.resolve(relative))) {
        return up.resolve(relative);
      }
    }
    throw new IllegalStateException("not started inside the project");
  }

  /** All releases, the oldest first. */
  public static List<Release> all() {
    try {
      return Files.readAllLines(folders().resolve("order")).stream().map(Release::of).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The release that was added last. */
  public static Release newest() {
    List<Release> all = all();
    return all.get(all.size() - 1);
  }

  static Release of(String commit) {
    return new Release(commit, folders().resolve(commit));
  }

  /** A data set, which this release need not have. */
  DataSet dataSet(String name) {
    return new DataSet(directory.resolve("data"), name);
  }

  @Override
  public String toString() {
    return commit;
  }
}
