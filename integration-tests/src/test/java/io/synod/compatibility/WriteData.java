package io.synod.compatibility;

import io.synod.tools.cluster.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes data sets with the code on the class path, for {@code .ci/add-release}. It runs in the
 * directory of this module, after the tests of all modules were compiled.
 */
public final class WriteData {
  private WriteData() {}

  /** Takes the directory, and optionally the names of the data sets. */
  public static void main(String[] arguments) throws Exception {
    List<String> names = List.of(arguments).subList(1, arguments.length);
    for (Fixture fixture : Fixture.all()) {
      if (names.isEmpty() || names.contains(fixture.name())) {
        Path work = Files.createTempDirectory("synod-release-");
        try {
          write(fixture, Path.of(arguments[0]), work);
        } finally {
          Directories.delete(work);
        }
      }
    }
  }

  /** Writes one data set, and checks it: a mistake could never be corrected later. */
  static void write(Fixture fixture, Path into, Path work) throws Exception {
    DataSet data = new DataSet(into, fixture.name());
    Path written = Files.createDirectory(work.resolve("written"));
    data.create(written, fixture.write(written));
    fixture.check(data.unpack(work.resolve("read")), data.expected());
  }
}
