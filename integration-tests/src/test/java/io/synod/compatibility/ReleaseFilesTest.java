package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files of a release are never written again. */
class ReleaseFilesTest {
  private static final String SHA256_OF_NOTHING =
      "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

  @ParameterizedTest
  @MethodSource("io.synod.compatibility.Release#all")
  void noFileOfAReleaseHasChanged(Release release) throws Exception {
    assertThat(Checksums.differences(release.directory()))
        .as("restore the files of %s: they must stay as that release wrote them", release)
        .isEmpty();
  }

  @Test
  void aReleasedLevelKeepsItsFeatures() throws IOException {
    int level = ReleasedFeatures.level();
    assertThat(ReleasedFeatures.rowsUpTo(level)).as("a new feature needs level %s", level + 1)
        .containsExactlyInAnyOrderElementsOf(ReleasedFeatures.recorded());
  }

  @Test
  void theOrderNamesEveryFolderOnce() throws IOException {
    try (Stream<Path> folders = Files.list(Release.folders())) {
      assertThat(folders.filter(Files::isDirectory)).as("the folders, and the lines of 'order'")
          .containsExactlyInAnyOrderElementsOf(
              Release.all().stream().map(Release::directory).toList());
    }
  }

  @Test
  void changedMissingAndAddedFilesAreNoticed(@TempDir Path release) throws Exception {
    Files.write(release.resolve("SHA256SUMS"), Stream.of("same", "changed", "missing")
        .map(name -> SHA256_OF_NOTHING + "  " + name).toList());
    Files.createFile(release.resolve("same"));
    Files.writeString(release.resolve("changed"), "x");
    Files.createFile(release.resolve("added"));

    assertThat(Checksums.differences(release)).containsExactly(
        "added is not in SHA256SUMS", "changed was changed", "missing is missing");
  }
}
